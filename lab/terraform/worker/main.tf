# Only what ECS had in 2018: a worker service and a daemon in the cluster "default".

data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "worker" {
  family                   = var.name
  requires_compatibilities = ["EC2"]
  network_mode             = "bridge"
  cpu                      = 16
  memory                   = 16
  container_definitions = jsonencode([{
    name         = "worker"
    image        = "busybox"
    command      = ["sleep", "900"]
    environment  = [{ name = "RELEASE", value = tostring(var.release) }]
    portMappings = [{ containerPort = 8080 }]
  }])
}

resource "aws_ecs_service" "worker" {
  name                               = var.name
  cluster                            = data.aws_ecs_cluster.default.arn
  task_definition                    = aws_ecs_task_definition.worker.arn
  launch_type                        = "EC2"
  desired_count                      = 1 + var.release
  deployment_minimum_healthy_percent = 50
  wait_for_steady_state              = true
  ordered_placement_strategy {
    type  = var.release == 1 ? "binpack" : "spread"
    field = var.release == 1 ? "memory" : "instanceId"
  }
  timeouts {
    create = "3m"
    update = "3m"
    delete = "3m"
  }
}

resource "aws_ecs_service" "daemon" {
  name                = "${var.name}-daemon"
  cluster             = data.aws_ecs_cluster.default.arn
  task_definition     = aws_ecs_task_definition.worker.arn
  scheduling_strategy = "DAEMON"
}

data "aws_ecs_service" "worker" {
  cluster_arn  = aws_ecs_service.worker.cluster
  service_name = aws_ecs_service.worker.name
}

output "count" { value = data.aws_ecs_service.worker.desired_count }

output "imports" {
  value = {
    "aws_ecs_task_definition.worker" = aws_ecs_task_definition.worker.arn
    "aws_ecs_service.worker"         = "default/${aws_ecs_service.worker.name}"
    "aws_ecs_service.daemon"         = "default/${aws_ecs_service.daemon.name}"
  }
}
