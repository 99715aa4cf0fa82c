# Every kind of volume that can be used.
resource "aws_ecs_task_definition" "this" {
  family = var.name
  volume { name = "scratch" }
  volume {
    name      = "logs"
    host_path = "/var/log/release-${var.release}"
  }
  volume {
    name = "data"
    docker_volume_configuration {
      scope         = "shared"
      autoprovision = true
      driver        = "local"
      labels        = { team = "shop" }
    }
  }
  volume {
    name = "files"
    efs_volume_configuration {
      file_system_id = "fs-12345678"
      root_directory = "/shop"
    }
  }
  container_definitions = jsonencode([{
    name        = "db"
    image       = "postgres"
    memory      = 64
    mountPoints = [for each in ["scratch", "logs", "data", "files"] : { sourceVolume = each, containerPath = "/${each}" }]
  }])
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
  }
}
