# Namespaces and a service of Cloud Map, and their data sources.
resource "aws_service_discovery_http_namespace" "this" {
  name = var.name
  tags = { "release${var.release}" = "yes" }
}

resource "aws_service_discovery_private_dns_namespace" "this" {
  name        = "${var.name}.local"
  description = "release ${var.release}"
  vpc         = "vpc-1"
}

resource "aws_service_discovery_service" "this" {
  name = "db"
  dns_config {
    namespace_id = aws_service_discovery_private_dns_namespace.this.id
    dns_records {
      type = "SRV"
      ttl  = var.release
    }
  }
}

data "aws_service_discovery_dns_namespace" "this" {
  name = aws_service_discovery_private_dns_namespace.this.name
  type = "DNS_PRIVATE"
}

data "aws_service_discovery_service" "this" {
  name         = aws_service_discovery_service.this.name
  namespace_id = data.aws_service_discovery_dns_namespace.this.id
}

output "imports" {
  value = {
    "aws_service_discovery_http_namespace.this"        = aws_service_discovery_http_namespace.this.id
    "aws_service_discovery_private_dns_namespace.this" = "${aws_service_discovery_private_dns_namespace.this.id}:vpc-1"
    "aws_service_discovery_service.this"               = aws_service_discovery_service.this.id
  }
}
