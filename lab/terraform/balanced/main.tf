# A service behind a load balancer and in a registry.
data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "this" {
  family = var.name
  container_definitions = jsonencode([{
    name         = "main"
    image        = "busybox"
    memory       = 8
    command      = ["sleep", "900"]
    portMappings = [{ containerPort = 8080 }]
  }])
}

resource "aws_ecs_service" "this" {
  name                              = var.name
  cluster                           = data.aws_ecs_cluster.default.arn
  task_definition                   = aws_ecs_task_definition.this.arn
  health_check_grace_period_seconds = 30 * var.release
  deployment_maximum_percent        = 100 + 50 * var.release
  load_balancer {
    target_group_arn = "arn:aws:elasticloadbalancing:us-east-1:000000000000:targetgroup/web/${var.release}"
    container_name   = "main"
    container_port   = 8080
  }
  service_registries {
    registry_arn   = "arn:aws:servicediscovery:us-east-1:000000000000:service/srv-${var.release}"
    container_name = "main"
    container_port = 8080
  }
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
    "aws_ecs_service.this"         = "default/${aws_ecs_service.this.name}"
  }
}
