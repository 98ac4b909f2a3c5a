"""Sends each request over one http.client connection, and prints the status of each response.

Arguments: the URL of a key, then METHOD:SECRET:BYTES for each request.
"""

import http.client
import sys
from urllib.parse import urlsplit


def main(url: str, requests: list[str]) -> None:
    target = urlsplit(url)
    connection = http.client.HTTPConnection(target.netloc)
    for request in requests:
        method, secret, size = request.split(":")
        headers = {"Authorization": f"Bearer {secret}"}
        connection.request(method, target.path, bytes(int(size)) or None, headers)
        response = connection.getresponse()
        response.read()
        print(response.status)


main(sys.argv[1], sys.argv[2:])
