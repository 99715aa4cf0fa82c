# A capacity provider, the default strategy of a cluster, and a service with a strategy.
resource "aws_ecs_cluster" "this" { name = var.name }

resource "aws_ecs_capacity_provider" "this" {
  name = var.name
  tags = { release = tostring(var.release) }
  auto_scaling_group_provider {
    auto_scaling_group_arn         = "arn:aws:autoscaling:us-east-1:000000000000:autoScalingGroup:1:autoScalingGroupName/fleet"
    managed_termination_protection = "DISABLED"
    managed_scaling {
      status          = "DISABLED"
      target_capacity = 80 + var.release
    }
  }
}

resource "aws_ecs_cluster_capacity_providers" "this" {
  cluster_name       = aws_ecs_cluster.this.name
  capacity_providers = [aws_ecs_capacity_provider.this.name, "FARGATE_SPOT"]
  default_capacity_provider_strategy {
    capacity_provider = aws_ecs_capacity_provider.this.name
    base              = 1
    weight            = var.release
  }
}

resource "aws_ecs_task_definition" "this" {
  family = var.name
  container_definitions = jsonencode([{
    name    = "main"
    image   = "busybox"
    memory  = 8
    command = ["sleep", "900"]
  }])
}

resource "aws_ecs_service" "this" {
  name                 = var.name
  cluster              = aws_ecs_cluster.this.arn
  task_definition      = aws_ecs_task_definition.this.arn
  force_new_deployment = true
  depends_on           = [aws_ecs_cluster_capacity_providers.this]
  capacity_provider_strategy {
    capacity_provider = aws_ecs_capacity_provider.this.name
    weight            = var.release
  }
}

output "imports" {
  value = {
    "aws_ecs_cluster.this"                    = aws_ecs_cluster.this.name
    "aws_ecs_capacity_provider.this"          = aws_ecs_capacity_provider.this.arn
    "aws_ecs_cluster_capacity_providers.this" = aws_ecs_cluster_capacity_providers.this.id
    "aws_ecs_task_definition.this"            = aws_ecs_task_definition.this.arn
    "aws_ecs_service.this"                    = "${var.name}/${aws_ecs_service.this.name}"
  }
}
