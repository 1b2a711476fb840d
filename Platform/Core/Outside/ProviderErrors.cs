using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.Extensions.Logging;

namespace Platform.Core;

/// <summary>The latest error with one code, as operators read it.</summary>
/// <param name="Use">What the provider was called for, such as <c>DingTalk/sign-in</c>.</param>
/// <param name="RequestId">The provider's id of the call. Empty if it gave none.</param>
/// <param name="EndedAt">When a call for the same use worked again.</param>
[method: ExplicitConstructor]
public sealed record NotedProviderError(
    string Use,
    string UseZh,
    string UseEn,
    ProviderErrorKind Kind,
    string Code,
    string RequestId,
    string Zh,
    string En,
    long Times,
    DateTimeOffset At,
    DateTimeOffset? EndedAt
);

/// <summary>
/// Brings providers' errors to the log and to operators. A lasting one is a trouble at once, until a call works again.
/// Noting never fails the call that it is about.
/// </summary>
/// <param name="database">Absent in <c>hub check</c>, which stores nothing.</param>
public sealed partial class ProviderErrors(
    TimeProvider clock,
    ILogger<ProviderErrors> log,
    HubDatabase? database = null
) : IFeature, IWatch
{
    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(7);

    /// <summary>A use that nobody has tried for this long no longer stands on 概况.</summary>
    private static readonly TimeSpan TroubleFor = TimeSpan.FromDays(1);

    /// <summary>Another process may have noted an error, so success is stored this often.</summary>
    private static readonly TimeSpan EndEvery = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, DateTimeOffset> _endedAt = new(StringComparer.Ordinal);

    public async Task Note(ProviderUse use, ProviderError error)
    {
        var level = error.Kind == ProviderErrorKind.Lasting ? LogLevel.Error : LogLevel.Warning;
        LogFailed(level, use.En, error);
        var now = clock.Now();
        Sql expire = $"delete from provider_error where at < {now - KeptFor}";
        Sql note = $"""
            insert into provider_error (provider_use, code, kind, use_zh, use_en, zh, en, request_id, times, at)
            values ({use.Key}, {error.Code}, {error.Kind}, {use.Zh}, {use.En}, {error.Zh}, {error.En},
                {error.RequestId}, 1, {now})
            on conflict (provider_use, code) do update set kind = excluded.kind, zh = excluded.zh, en = excluded.en,
                request_id = excluded.request_id, times = provider_error.times + 1, at = excluded.at, ended_at = null
            """;
        await Store(expire);
        await Store(note);
        _endedAt.TryRemove(use.Key, out _);
    }

    /// <summary>A call has worked, which ends the errors of its use.</summary>
    public async Task Works(ProviderUse use)
    {
        var now = clock.Now();
        if (_endedAt.TryGetValue(use.Key, out var last) && (now - last).Duration() < EndEvery)
        {
            return;
        }

        _endedAt[use.Key] = now;
        Sql end = $"update provider_error set ended_at = {now} where provider_use = {use.Key} and ended_at is null";
        await Store(end);
    }

    /// <summary>Those of the last week, the newest first.</summary>
    public async Task<IReadOnlyList<NotedProviderError>> Read(CancellationToken cancellation) =>
        database is null
            ? []
            : await database.Query<NotedProviderError>(
                $"""
                select provider_use as "use", use_zh, use_en, kind, code, request_id, zh, en, times, at, ended_at
                from provider_error where at >= {clock.Now() - KeptFor} order by at desc, provider_use, code
                """,
                cancellation
            );

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        (await Read(cancellation))
            .Where(error => error is { Kind: ProviderErrorKind.Lasting, EndedAt: null } && error.At > now - TroubleFor)
            .Select(static error => new Trouble(
                $"provider/{error.Use}/{error.Code}",
                $"{error.UseZh}出错（{error.Code}）：{error.Zh}",
                $"{error.UseEn}: error {error.Code}. {error.En}",
                "/admin/channels"
            ));

    private async Task Store(Sql statement)
    {
        try
        {
            await (database?.Execute(statement) ?? Task.CompletedTask);
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            log.Fault(fault, "Storing a provider's state", LogLevel.Warning);
        }
    }

    [LoggerMessage(Message = "{Use}: error {Error}")]
    private partial void LogFailed(LogLevel level, string use, ProviderError error);
}
