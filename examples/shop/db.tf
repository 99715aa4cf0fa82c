# Cloud Map gives the database the name db.shop.local.
resource "aws_service_discovery_service" "db" {
  name = "db"
  dns_config {
    namespace_id = aws_service_discovery_private_dns_namespace.shop.id
    dns_records {
      type = "A"
      ttl  = 2
    }
  }
}

resource "aws_ecs_task_definition" "db" {
  family       = "${local.prefix}shop-db"
  network_mode = "awsvpc"
  container_definitions = jsonencode([{
    name        = "db"
    image       = "redis:7"
    memory      = 128
    command     = ["redis-server", "--dir", "/data", "--appendonly", "yes", "--appendfsync", "always", "--protected-mode", "no"]
    mountPoints = [{ sourceVolume = "data", containerPath = "/data" }]
    healthCheck = { command = ["CMD", "redis-cli", "ping"], interval = 5 }
  }])

  volume {
    name = "data"
    efs_volume_configuration {
      file_system_id = local.of_team ? "${local.prefix}shop" : "fs-shop"
      root_directory = "/db"
    }
  }
}

resource "aws_ecs_service" "db" {
  name            = "${local.prefix}db"
  cluster         = "default"
  task_definition = aws_ecs_task_definition.db.arn
  desired_count   = 1

  # A deployment stops the old server first, because both would write the same files.
  deployment_minimum_healthy_percent = 0
  deployment_maximum_percent         = 100

  network_configuration {
    subnets = ["subnet-1"]
  }

  service_registries {
    registry_arn = aws_service_discovery_service.db.arn
  }
}
