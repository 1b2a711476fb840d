using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Grains.Admin;
using Microsoft.Extensions.Logging.Abstractions;
using Silo.Commands;
using Silo.Hosting;
using Storage;
using Web.Live;

namespace Silo.Check;

/// <summary>
/// What <c>check</c> finds out without asking another machine. It leaves nothing behind, because it may run as another
/// user than the hub.
/// </summary>
internal static class MachineCheck
{
    private const long Megabyte = 1 << 20;
    private const int DiskFullPercent = 85;

    /// <param name="freeMegabytes">Below this the hub refuses uploads.</param>
    public static Finding Folder(string data, int freeMegabytes)
    {
        const string Subject = "folder";
        var (wanted, there) = (Path.GetFullPath(data), Existing(data));
        try
        {
            File.Create(Path.Combine(there, $".probe-{Guid.NewGuid():N}"), 1, FileOptions.DeleteOnClose).Dispose();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return Finding.Fail(
                Subject,
                $"{wanted} cannot be written by the user {Environment.UserName}",
                "give the folder to the user that runs the hub, or set Data to another"
            );
        }

        if (DiskSpace.Of(there) is not { } disk)
        {
            return Finding.Warn(
                Subject,
                $"the free space of {wanted} is unknown",
                "set Data to a folder on a local disk"
            );
        }

        var state =
            $"{wanted} {(there == wanted ? "can be written" : "will be made")}; {disk.Free / Megabyte} MB are free";
        return disk.Free < freeMegabytes * Megabyte
                ? Finding.Fail(
                    Subject,
                    state,
                    $"make room: uploads are refused below {freeMegabytes} MB (Uploads:FreeMegabytes)"
                )
            : disk.Free * 100.0 / disk.Total < 100 - DiskFullPercent
                ? Finding.Warn(Subject, state, $"make room: the disk is over {DiskFullPercent} % full")
            : Finding.Ok(Subject, state);
    }

    /// <summary>The folder or, before it is made, the nearest above it.</summary>
    public static string Existing(string folder) =>
        Path.GetFullPath(folder) is var full && !Path.Exists(full) && Path.GetDirectoryName(full) is { } above
            ? Existing(above)
            : full;

    public static IEnumerable<Finding> Ports(RunSettings settings)
    {
        yield return Port(settings.Listen, settings.Port, "Listen", "Port");
        if (settings.Cluster.Join && settings.Roles.HasFlag(Roles.Silo))
        {
            yield return Port(
                settings.Cluster.Advertise,
                settings.Cluster.SiloPort,
                "ClusterAddress",
                "ClusterSiloPort"
            );
            yield return Port(
                settings.Cluster.Advertise,
                settings.Cluster.GatewayPort,
                "ClusterAddress",
                "ClusterGatewayPort"
            );
        }
    }

    public static Finding IoUring(LiveOptions options) =>
        Finding.Ok(
            "io_uring",
            !options.IoUring ? "off: Live:IoUring is false"
                : IoUringProbe.Works ? "on: frames are sent in batches"
                : "off: this system lacks or forbids it, so frames are sent one by one"
        );

    /// <summary>Whether people can get to the hub and sign in.</summary>
    public static Finding Address(RunSettings settings, bool hasUploadedCertificate)
    {
        const string Subject = "address";
        var (url, speaksTls) = (settings.Url, settings.Certificate is not null || hasUploadedCertificate);
        return url is null && IPAddress.IsLoopback(settings.Listen)
                ? Finding.Warn(
                    Subject,
                    "only this machine can open the hub, and behind a proxy nobody can sign in",
                    "set Url to the address that people open, and Proxies to the proxy's"
                )
            : url is null
                ? Finding.Warn(
                    Subject,
                    "links in messages lead to 127.0.0.1",
                    "set Url to the address that people open"
                )
            : url.Scheme == Uri.UriSchemeHttp && hasUploadedCertificate
                ? Finding.Warn(
                    Subject,
                    $"links lead to {url}, and from there to HTTPS",
                    $"set Url to https://{url.Host}:{url.Port}"
                )
            : url.Scheme == Uri.UriSchemeHttp && speaksTls
                ? Finding.Fail(Subject, $"people open {url}, but the hub speaks HTTPS", "begin Url with https://")
            : url.Scheme == Uri.UriSchemeHttp && !url.IsLoopback
                ? Finding.Warn(
                    Subject,
                    $"passwords reach {url} unencrypted",
                    "upload a certificate at /admin/https, put a proxy with TLS before the hub, or set Tls:Certificate and Tls:Key"
                )
            : url.Scheme == Uri.UriSchemeHttps && !speaksTls && settings.Proxies.Count == 0
                ? Finding.Warn(
                    Subject,
                    "everybody will seem to come from the proxy, and share the limits of one address",
                    "set Proxies to the proxy's address"
                )
            : Finding.Ok(Subject, $"people open {url}");
    }

    public static Finding Certificate(RunSettings settings, TimeProvider clock)
    {
        const string Subject = "certificate";
        if (settings.Certificate is null)
        {
            return settings.Url?.Scheme == Uri.UriSchemeHttps || !settings.Roles.HasFlag(Roles.Web)
                ? Finding.Ok(Subject, "none: HTTPS is left to a proxy or a web node")
                : Finding.Warn(Subject, "none: the hub speaks plain HTTP", "have the proxy serve HTTPS");
        }

        try
        {
            var own = new ServerCertificate(settings.Certificate, settings.Key, clock)
                .Current(NullLogger.Instance)
                .TargetCertificate;
            return NameAndDates(own, settings.Url, clock);
        }
        catch (Exception fault) when (fault is CommandException or CryptographicException)
        {
            return Finding.Fail(
                Subject,
                fault.Message,
                "Tls:Certificate and Tls:Key name PEM files that the hub's user may read"
            );
        }
    }

    public static Finding NameAndDates(X509Certificate2 own, Uri? url, TimeProvider clock)
    {
        const string Subject = "certificate";
        var (from, until, now) = (
            new DateTimeOffset(own.NotBefore).ToUniversalTime(),
            new DateTimeOffset(own.NotAfter).ToUniversalTime(),
            clock.GetUtcNow()
        );
        var warning = CertificateWatch.WarningFor(until - from);
        var state = $"{own.Subject}, valid until {until:yyyy-MM-dd}";
        return now > until
                ? Finding.Fail(
                    Subject,
                    $"it expired on {until:yyyy-MM-dd}",
                    "renew it; the hub takes the new one without a restart"
                )
            : now < from
                ? Finding.Fail(
                    Subject,
                    $"it is valid only from {from:yyyy-MM-dd HH:mm} UTC",
                    "look at this machine's clock"
                )
            : url is not null && !own.MatchesHostname(url.IdnHost)
                ? Finding.Fail(Subject, $"it is not made out to {url.IdnHost}", "get one for that name, or correct Url")
            : until - now < warning
                ? Finding.Warn(Subject, state, $"renew it: it has under {Math.Ceiling(warning.TotalDays)} days left")
            : Finding.Ok(Subject, state);
    }

    private static Finding Port(IPAddress address, int port, string addressKey, string portKey)
    {
        const string Subject = "port";
        var place = new IPEndPoint(address, port);
        try
        {
            using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(place);
            return Finding.Ok(Subject, $"{place} is free");
        }
        catch (SocketException fault)
        {
            return fault.SocketErrorCode switch
            {
                SocketError.AddressAlreadyInUse => Finding.Fail(
                    Subject,
                    $"{place} is taken",
                    $"unless this hub is running there now, stop the program that has it or set {portKey} to another"
                ),
                SocketError.AccessDenied => Finding.Fail(
                    Subject,
                    $"this user may not open {place}",
                    $"set {portKey} to 1024 or more, or grant CAP_NET_BIND_SERVICE as hub.service does"
                ),
                _ => Finding.Fail(Subject, $"{address} is not an address of this machine", $"correct {addressKey}"),
            };
        }
    }
}
