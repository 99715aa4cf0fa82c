# Defaults of the account.
resource "aws_ecs_account_setting_default" "trunking" {
  name  = "awsvpcTrunking"
  value = var.release == 1 ? "disabled" : "enabled"
}

resource "aws_ecs_account_setting_default" "retirement" {
  name  = "fargateTaskRetirementWaitPeriod"
  value = var.release == 1 ? "14" : "0"
}

output "imports" {
  value = {
    "aws_ecs_account_setting_default.trunking"   = aws_ecs_account_setting_default.trunking.id
    "aws_ecs_account_setting_default.retirement" = aws_ecs_account_setting_default.retirement.id
  }
}
