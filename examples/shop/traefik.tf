# Traefik takes requests at port 80 of every worker. It finds web by its alias, so it needs no key and no manager.
# A team may take neither a fixed port nor every worker, so it runs two tasks at free ports.
locals {
  routes = yamlencode({
    http = {
      routers  = { shop = { rule = "PathPrefix(`/`)", service = "web" } }
      services = { web = { loadBalancer = { servers = [{ url = "http://web" }] } } }
    }
  })

  traefik = join(" ", [
    "traefik --entryPoints.http.address=:80 --providers.file.filename=/routes.yml",
    "--global.checkNewVersion=false --global.sendAnonymousUsage=false",
    # An alias balances connections, so each request gets its own.
    "--serversTransport.maxIdleConnsPerHost=-1",
  ])
}

resource "aws_ecs_task_definition" "traefik" {
  family       = "${local.prefix}shop-traefik"
  network_mode = "bridge"
  container_definitions = jsonencode([{
    name         = "traefik"
    image        = "traefik:v3.7"
    memory       = 256
    entryPoint   = ["sh", "-c", "echo \"$ROUTES\" >/routes.yml; exec ${local.traefik}"]
    environment  = [{ name = "ROUTES", value = local.routes }]
    portMappings = [{ containerPort = 80, hostPort = local.of_team ? 0 : 80 }]
  }])
}

resource "aws_ecs_service" "traefik" {
  name                = "${local.prefix}traefik"
  cluster             = "default"
  task_definition     = aws_ecs_task_definition.traefik.arn
  scheduling_strategy = local.of_team ? "REPLICA" : "DAEMON"
  desired_count       = local.of_team ? 2 : null

  deployment_minimum_healthy_percent = local.of_team ? 50 : null

  service_connect_configuration {
    enabled   = true
    namespace = aws_service_discovery_private_dns_namespace.shop.arn
  }
}
