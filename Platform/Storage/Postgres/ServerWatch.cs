using Microsoft.Extensions.Logging;
using Npgsql;

namespace Platform.Storage.Postgres;

/// <summary>
/// Treats a silent server as a failed one. Npgsql alone finds out only as each statement runs into its timeout, and then
/// tries the same server again.
/// </summary>
internal sealed partial class ServerWatch : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly NpgsqlConnectionStringBuilder[] _servers;
    private readonly Action<NpgsqlConnectionStringBuilder> _follow;
    private readonly ILogger _log;
    private readonly Thread _thread;
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Reach _reach;
    private volatile bool _isSilent;

    /// <param name="follow">Gives up all connections, and makes new ones to this server.</param>
    public ServerWatch(string connectionString, Action<NpgsqlConnectionStringBuilder> follow, ILogger log)
    {
        (_follow, _log) = (follow, log);
        _servers = Array.ConvertAll(
            new NpgsqlConnectionStringBuilder(connectionString).Host!.Split(',', StringSplitOptions.TrimEntries),
            host => new NpgsqlConnectionStringBuilder(connectionString) { Host = host, TargetSessionAttributes = null }
        );
        _thread = new Thread(Run) { IsBackground = true, Name = "database watch" };
        _thread.Start();
    }

    /// <summary>Completes once one of several servers has been chosen, or none has answered in time.</summary>
    public Task Begun => _servers.Length > 1 ? _begun.Task : Task.CompletedTask;

    public Reach Reach => _reach;

    /// <inheritdoc cref="PrimaryChoice.IsSilent"/>
    public bool IsSilent => _isSilent;

    /// <summary>Does not wait for the probes, which may be waiting for a silent server.</summary>
    public void Dispose()
    {
        _stop.Cancel();
        _thread.Join();
    }

    private void Run()
    {
        var probes = Array.ConvertAll(_servers, server => new ServerProbe(new($"{server}"), _servers.Length > 1));
        Array.ForEach(probes, probe => probe.Start(_stop.Token));
        var choice = new PrimaryChoice(probes.Length);
        for (var tick = 1L; !_stop.Token.WaitHandle.WaitOne(PrimaryChoice.Tick); tick++)
        {
            var isFirst = choice.Primary is null;
            var hasChanged = choice.Take(Array.ConvertAll(probes, static probe => probe.Take()));
            // In this order, so that whoever is released is not let into the silence again.
            (_reach, _isSilent) = (choice.Reach, choice.IsSilent);
            // Connections name one server, or a silent standby would hold up whoever finds the primary's pool in use.
            if (hasChanged && (!isFirst || _servers.Length > 1))
            {
                Follow(_servers[choice.Primary!.Value], isFirst);
            }

            if (choice.Primary is not null || tick == PrimaryChoice.Verdict)
            {
                _begun.TrySetResult();
            }
        }
    }

    private void Follow(NpgsqlConnectionStringBuilder server, bool isFirst)
    {
        if (_reach == Reach.Lost)
        {
            LogLost(_log, server.Host);
        }
        else if (!isFirst)
        {
            LogFollowed(_log, server.Host);
        }

        _follow(new($"{server}"));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "PostgreSQL at {Host} has taken no writes for three seconds")]
    private static partial void LogLost(ILogger log, string? host);

    [LoggerMessage(Level = LogLevel.Warning, Message = "PostgreSQL at {Host} takes the writes from now on")]
    private static partial void LogFollowed(ILogger log, string? host);
}
