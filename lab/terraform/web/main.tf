# What people write today: tags, cluster settings, a health check, a named port, a circuit breaker.
# The service runs in the cluster "default", because the new cluster has no instances.

locals { tags = { team = "shop", release = tostring(var.release) } }

resource "aws_ecs_cluster" "own" {
  name = var.name
  tags = local.tags
  setting {
    name  = "containerInsights"
    value = "disabled"
  }
}

data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "web" {
  family = var.name
  tags   = local.tags
  container_definitions = jsonencode([{
    name         = "web"
    image        = "busybox"
    memory       = 16
    command      = ["sleep", "900"]
    stopTimeout  = 5
    environment  = [{ name = "RELEASE", value = tostring(var.release) }]
    portMappings = [{ name = "http", containerPort = 8080, appProtocol = "http" }]
    healthCheck  = { command = ["CMD-SHELL", "true"], interval = 5, timeout = 2, retries = 2 }
  }])
}

resource "aws_ecs_service" "web" {
  name                    = var.name
  cluster                 = data.aws_ecs_cluster.default.arn
  task_definition         = aws_ecs_task_definition.web.arn
  desired_count           = 2
  tags                    = local.tags
  propagate_tags          = "SERVICE"
  enable_ecs_managed_tags = true
  force_new_deployment    = true
  wait_for_steady_state   = true
  deployment_controller { type = "ECS" }
  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }
  timeouts {
    create = "3m"
    update = "3m"
    delete = "3m"
  }
}

output "imports" {
  value = {
    "aws_ecs_cluster.own"         = aws_ecs_cluster.own.name
    "aws_ecs_task_definition.web" = aws_ecs_task_definition.web.arn
    "aws_ecs_service.web"         = "default/${aws_ecs_service.web.name}"
  }
}
