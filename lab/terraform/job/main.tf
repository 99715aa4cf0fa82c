# A task that runs once for each release, however often Terraform plans.
data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "this" {
  family = var.name
  tags   = { team = "shop" }
  container_definitions = jsonencode([{
    name    = "main"
    image   = "busybox"
    memory  = 8
    command = ["sleep", "900"]
  }])
}

data "aws_ecs_task_execution" "migrate" {
  cluster                 = data.aws_ecs_cluster.default.arn
  task_definition         = aws_ecs_task_definition.this.arn
  client_token            = "${var.name}-${var.release}"
  desired_count           = 1
  launch_type             = "EC2"
  started_by              = "terraform apply"
  propagate_tags          = "TASK_DEFINITION"
  enable_ecs_managed_tags = true
  tags                    = { release = tostring(var.release) }
  overrides {
    container_overrides {
      name    = "main"
      command = ["true"]
      environment {
        key   = "RELEASE"
        value = tostring(var.release)
      }
    }
  }
  lifecycle {
    postcondition {
      condition     = length(self.task_arns) == 1
      error_message = "The task was not started."
    }
  }
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
  }
}
