"""Small, valid images."""

import struct
import subprocess
import tempfile
import zlib
from pathlib import Path


def png(shade, size=8):
    """Returns a square of one grey, from 0 to 255."""

    def chunk(content):
        return struct.pack(">I", len(content) - 4) + content + struct.pack(">I", zlib.crc32(content))

    header = b"IHDR" + struct.pack(">IIBBBBB", size, size, 8, 0, 0, 0, 0)
    pixels = b"IDAT" + zlib.compress(bytes([0] + [shade] * size) * size)
    return b"\x89PNG\r\n\x1a\n" + chunk(header) + chunk(pixels) + chunk(b"IEND")


def picture(ending, width=64, height=48):
    """Returns a picture of noise, which compresses badly, in the format of a file name's ending."""
    if ending == "bmp":
        return bmp(width, height)
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, f"picture.{ending}")
        subprocess.run(["vips", "gaussnoise", file, str(width), str(height)], check=True, capture_output=True)
        return file.read_bytes()


def bmp(width=64, height=48):
    """Returns a red picture as Windows saves it. The width must be a multiple of four."""
    pixels = b"\0\0\xff" * width * height
    return b"BM" + struct.pack("<IIIIiiHH24x", 54 + len(pixels), 0, 54, 40, width, height, 1, 24) + pixels


def jpeg_size(content):
    """Returns the width and the height of a baseline JPEG."""
    assert content.startswith(b"\xff\xd8\xff"), content[:20]
    position = 2
    while content[position + 1] != 0xC0:
        position += 2 + int.from_bytes(content[position + 2 : position + 4])
    return struct.unpack_from(">HH", content, position + 5)[::-1]
