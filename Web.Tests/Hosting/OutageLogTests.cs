using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using Npgsql;
using Platform.Storage;
using Platform.Storage.Postgres;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>A database that is away costs the log a few short lines.</summary>
public sealed class OutageLogTests
{
    [Fact]
    public void All_jobs_that_meet_an_outage_share_one_entry_without_frames()
    {
        using var capture = new LogCapture();
        using var other = new LogCapture();

        var ids = Enumerable
            .Range(0, 60)
            .Select(job =>
                (job == 0 ? capture : other)
                    .CreateLogger($"job-{job}")
                    .Fault(From($"Job{job}", new JobException(Refused())), "A job")
            )
            .ToHashSet();

        Assert.Empty(other.Entries);
        Assert.Matches(
            $@"(?s)fault {Assert.Single(ids)}, occurrence 1\).*NpgsqlException.*SocketException \(ConnectionRefused\)",
            Assert.Single(capture.Entries)
        );
        Assert.DoesNotContain("Job0", capture.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_a_server_that_is_away_loses_the_frames()
    {
        Exception[] away =
        [
            PostgresPools.GivenUp(),
            new NpgsqlException("", new EndOfStreamException()),
            new NpgsqlException("", new AggregateException(Refused(), Refused())),
            new PostgresException("", "FATAL", "FATAL", PostgresErrorCodes.CannotConnectNow),
        ];
        Exception[] others =
        [
            new NpgsqlException("", new TimeoutException()),
            new PostgresException("", "ERROR", "ERROR", PostgresErrorCodes.QueryCanceled),
            new HttpRequestException("", new SocketException((int)SocketError.ConnectionRefused)),
        ];

        Assert.DoesNotContain(away, HasFrames);
        Assert.All(others, static fault => Assert.True(HasFrames(fault)));

        static bool HasFrames(Exception fault) =>
            FaultReport.From(From("Caller", fault)).Text.Contains("at Caller", StringComparison.Ordinal);
    }

    private static NpgsqlException Refused() => new("", new SocketException((int)SocketError.ConnectionRefused));

    private static Exception From(string caller, Exception fault) =>
        ExceptionDispatchInfo.SetRemoteStackTrace(fault, $"   at {caller}()");

    /// <summary>Outages are counted for the whole process, so this one needs an id that no other test has.</summary>
    private sealed class JobException(Exception cause) : Exception(null, cause);
}
