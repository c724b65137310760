import tempfile
import unittest
from pathlib import Path

from sluice import Client, Settings


class SettingsTest(unittest.TestCase):
    def test_the_authority_system_asks_for_tls_and_names_no_file(self) -> None:
        settings = Settings(tls_ca="system")
        with Client(settings):
            self.assertTrue(settings._uses_tls())

    def test_a_file_is_read_by_its_byte_order_mark(self) -> None:
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "key")
        settings = Settings(credentials="", credentials_file=str(file))
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            file.write_bytes("\ufeffa:b\r\n".encode(encoding))
            self.assertEqual(settings.headers(), (("authorization", "Bearer a:b"),))
        file.write_bytes(b"a:\xfcb")
        self.assertRaisesRegex(ValueError, f"{file}: ", settings.headers)
