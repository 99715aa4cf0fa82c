# A shop of three services behind Traefik: web calls api, and api counts visits in db.
# README.md is its tutorial.

# The endpoint, the region and the key come from the environment.
provider "aws" {}

variable "release" {
  description = "The version that web and api report. A new value deploys both."
  default     = "1"
}

variable "team" {
  description = "The team whose profile applies this. Its name then begins all others."
  default     = ""
}

locals {
  of_team   = var.team != ""
  prefix    = local.of_team ? "${var.team}-" : ""
  namespace = "${local.prefix}shop.local"
}

resource "aws_service_discovery_private_dns_namespace" "shop" {
  name = local.namespace
  vpc  = "vpc-1"
}

resource "aws_ecs_task_definition" "app" {
  for_each     = toset(["web", "api"])
  family       = "${local.prefix}shop-${each.key}"
  network_mode = "awsvpc"
  container_definitions = jsonencode([{
    name    = each.key
    image   = "busybox"
    cpu     = 128
    memory  = 32
    command = ["sh", "-c", file("${path.module}/serve.sh")]
    environment = [
      { name = "PAGE", value = replace(file("${path.module}/${each.key}.sh"), "shop.local", local.namespace) },
      { name = "RELEASE", value = var.release },
    ]
    portMappings    = [{ name = "http", containerPort = 8080 }]
    healthCheck     = { command = ["CMD", "wget", "-qO-", "127.0.0.1:8080/health"], interval = 5 }
    linuxParameters = { initProcessEnabled = true }
  }])
}

# Service Connect leads http://web and http://api to port 8080 of their tasks.
resource "aws_ecs_service" "app" {
  for_each                      = aws_ecs_task_definition.app
  name                          = "${local.prefix}${each.key}"
  cluster                       = "default"
  task_definition               = each.value.arn
  desired_count                 = 2
  availability_zone_rebalancing = "ENABLED"

  # At the ceiling of a team, a new task needs the capacity of an old one.
  deployment_minimum_healthy_percent = local.of_team ? 50 : 100

  # scaling.tf owns the count from here on.
  lifecycle {
    ignore_changes = [desired_count]
  }

  network_configuration {
    subnets = ["subnet-1"]
  }

  service_connect_configuration {
    enabled   = true
    namespace = aws_service_discovery_private_dns_namespace.shop.arn
    service {
      port_name      = "http"
      discovery_name = each.key
      client_alias {
        dns_name = each.key
        port     = 80
      }
    }
  }
}
