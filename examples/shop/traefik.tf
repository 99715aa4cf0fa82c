# Traefik takes requests at port 80 of every worker. It finds web by its alias, so it needs no key and no manager.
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
  family       = "shop-traefik"
  network_mode = "bridge"
  container_definitions = jsonencode([{
    name         = "traefik"
    image        = "traefik:v3.7"
    memory       = 256
    entryPoint   = ["sh", "-c", "echo \"$ROUTES\" >/routes.yml; exec ${local.traefik}"]
    environment  = [{ name = "ROUTES", value = local.routes }]
    portMappings = [{ containerPort = 80, hostPort = 80 }]
  }])
}

resource "aws_ecs_service" "traefik" {
  name                = "traefik"
  cluster             = "default"
  task_definition     = aws_ecs_task_definition.traefik.arn
  scheduling_strategy = "DAEMON"

  service_connect_configuration {
    enabled   = true
    namespace = aws_service_discovery_private_dns_namespace.shop.arn
  }
}
