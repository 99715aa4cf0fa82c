# Constraints and strategies that change, in network mode host.
data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "this" {
  family       = var.name
  network_mode = "host"
  placement_constraints {
    type       = "memberOf"
    expression = "agentConnected == true"
  }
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
  launch_type     = "EXTERNAL"
  desired_count   = var.release
  propagate_tags  = var.release == 1 ? "NONE" : "TASK_DEFINITION"
  placement_constraints {
    type       = var.release == 1 ? "distinctInstance" : "memberOf"
    expression = var.release == 1 ? null : "runningTasksCount < 100"
  }
  ordered_placement_strategy {
    type  = "spread"
    field = "attribute:ecs.availability-zone"
  }
  ordered_placement_strategy {
    type  = "binpack"
    field = var.release == 1 ? "cpu" : "memory"
  }
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
    "aws_ecs_service.this"         = "default/${aws_ecs_service.this.name}"
  }
}
