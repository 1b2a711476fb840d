using System.Net.Security;
using System.Security.Cryptography;
using Modules.Admin;
using Silo.Commands;

namespace Silo.Hosting;

/// <summary>
/// The certificate with which the hub speaks HTTPS, read again when its files change. A renewal writes two files one after
/// the other: while they do not belong together, the last pair that did stays in use.
/// </summary>
internal sealed partial class ServerCertificate
{
    /// <summary>Handshakes within this time share one look at the files.</summary>
    public static readonly TimeSpan Trust = TimeSpan.FromSeconds(2);

    private readonly Lock _reading = new();
    private readonly (string Certificate, string Key) _files;
    private readonly TimeProvider _clock;
    private CertificatePair _read;
    private SslStreamCertificateContext _context;
    private long _lookedAt;
    private bool _failing;

    /// <param name="key">Null: it stands in the certificate's file.</param>
    /// <exception cref="CommandException">They cannot be read.</exception>
    public ServerCertificate(string certificate, string? key, TimeProvider clock)
    {
        (_files, _clock, _lookedAt) = ((certificate, key ?? certificate), clock, clock.GetTimestamp());
        try
        {
            _read = Read();
            _context = _read.Open();
        }
        catch (Exception fault) when (IsUnreadable(fault))
        {
            throw new CommandException(
                ExitCode.FileFault,
                $"the certificate {certificate} or its key cannot be read, or they do not belong together",
                fault
            );
        }
    }

    /// <summary>The hub's own certificate with those that vouch for it.</summary>
    public SslStreamCertificateContext Current(ILogger log)
    {
        lock (_reading)
        {
            if (_clock.GetElapsedTime(_lookedAt) >= Trust)
            {
                _lookedAt = _clock.GetTimestamp();
                Renew(log);
            }

            return _context;
        }
    }

    private void Renew(ILogger log)
    {
        try
        {
            if (Read() is var read && read != _read)
            {
                (_context, _read) = (read.Open(), read);
            }

            _failing = false;
        }
        catch (Exception fault) when (IsUnreadable(fault))
        {
            if (!_failing)
            {
                LogUnreadable(log, _files.Certificate);
            }

            _failing = true;
        }
    }

    private CertificatePair Read() => new(File.ReadAllText(_files.Certificate), File.ReadAllText(_files.Key));

    private static bool IsUnreadable(Exception fault) =>
        fault is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The certificate {File} or its key cannot be read, or they do not belong together; the hub goes on with the ones that it read before"
    )]
    private static partial void LogUnreadable(ILogger log, string file);
}
