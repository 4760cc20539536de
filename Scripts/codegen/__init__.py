"""The code generator behind Scripts/generate-codecs."""
