# A service that was written for Fargate.
data "aws_ecs_cluster" "default" { cluster_name = "default" }

resource "aws_ecs_task_definition" "this" {
  family                   = var.name
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = 256
  memory                   = 512
  execution_role_arn       = "arn:aws:iam::000000000000:role/execution"
  task_role_arn            = "arn:aws:iam::000000000000:role/task"
  runtime_platform { operating_system_family = "LINUX" }
  ephemeral_storage { size_in_gib = 21 }
  container_definitions = jsonencode([{
    name         = "app"
    image        = "busybox"
    command      = ["sleep", "900"]
    portMappings = [{ containerPort = 8080 }]
    logConfiguration = {
      logDriver = "awslogs"
      options   = { awslogs-group = "/ecs/app", awslogs-region = "us-east-1", awslogs-stream-prefix = "app" }
    }
  }])
}

resource "aws_ecs_service" "this" {
  name                   = var.name
  cluster                = data.aws_ecs_cluster.default.arn
  task_definition        = aws_ecs_task_definition.this.arn
  launch_type            = "FARGATE"
  platform_version       = var.release == 1 ? "LATEST" : "1.4.0"
  desired_count          = 1
  enable_execute_command = var.release == 2
  network_configuration {
    subnets          = ["subnet-1", "subnet-${1 + var.release}"]
    security_groups  = ["sg-1"]
    assign_public_ip = var.release == 2
  }
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
    "aws_ecs_service.this"         = "default/${aws_ecs_service.this.name}"
  }
}
