# Single tags on resources whose other tags are not managed here.
data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "this" {
  family = var.name
  lifecycle { ignore_changes = [tags, tags_all] }
  container_definitions = jsonencode([{
    name    = "main"
    image   = "busybox"
    memory  = 8
    command = ["sleep", "900"]
  }])
}

resource "aws_ecs_service" "this" {
  name            = var.name
  cluster         = data.aws_ecs_cluster.default.arn
  task_definition = aws_ecs_task_definition.this.arn
  lifecycle { ignore_changes = [tags, tags_all] }
}

resource "aws_ecs_tag" "definition" {
  resource_arn = aws_ecs_task_definition.this.arn
  key          = "cost center"
  value        = "unit ${var.release}"
}

resource "aws_ecs_tag" "service" {
  resource_arn = aws_ecs_service.this.arn
  key          = "owner-${var.release}"
  value        = "ops@example.org"
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
    "aws_ecs_service.this"         = "default/${aws_ecs_service.this.name}"
    "aws_ecs_tag.definition"       = aws_ecs_tag.definition.id
    "aws_ecs_tag.service"          = aws_ecs_tag.service.id
  }
}
