using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using StandardWebhooks;

namespace Platform.Notifications;

/// <summary>A program outside that is told what happens.</summary>
/// <param name="PausedAt">It failed for two days. Its calls wait until it is resumed.</param>
/// <param name="Waiting">Calls that are still to be made.</param>
/// <param name="Why">Why a waiting call failed: an HTTP status, <c>unreachable</c> or <c>timeout</c>.</param>
/// <param name="NextAt">When the next one that failed is tried again.</param>
[method: ExplicitConstructor]
public sealed record Webhook(
    string Id,
    string Url,
    DateTimeOffset At,
    DateTimeOffset? PausedAt,
    long Waiting,
    string? Why,
    DateTimeOffset? NextAt
);

/// <summary>What signs the calls; shown once.</summary>
public sealed record WebhookSecret(string Id, string Secret);

/// <summary>
/// Tells programs outside of gatherings, minutes, transfers and memberships, by Standard Webhooks: ids only, signed, at least
/// once. What is due is written by the database itself, with what it tells of.
/// </summary>
public sealed partial class Webhooks(
    HubDatabase database,
    CommandRunner commands,
    Outside outside,
    TimeProvider clock,
    ILogger<Webhooks> log,
    IOperatorDirectory operators
) : IFeature, IJob, IWatch
{
    /// <summary>How many calls wait for a paused webhook. Older ones are replaced by one <see cref="Missed"/>.</summary>
    internal const int MaxWaiting = 10_000;

    private const string Missed = "events.missed";
    private const int Page = 200;
    private const int Beside = 8;
    private const int SecretBytes = 32;

    /// <summary>Before each further try; after the last the webhook is paused.</summary>
    private static readonly TimeSpan[] Pauses =
    [
        TimeSpan.FromSeconds(5),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(30),
        TimeSpan.FromHours(2),
        TimeSpan.FromHours(5),
        TimeSpan.FromHours(10),
        TimeSpan.FromHours(24),
    ];

    public JobInfo Info { get; } = new("webhooks", "发送回调", "Call webhooks") { SendsOut = true };

    public Task<IReadOnlyList<Webhook>> Read(CancellationToken cancellation) =>
        database.Query<Webhook>(
            $"""
            select w.id, w.url, w.at, w.paused_at, count(c.id) as waiting, max(case when c.tries > 0
                or w.paused_at is not null then w.why end) as why,
                min(case when c.tries > 0 then c.next_at end) as next_at
            from webhook w left join webhook_call c on c.webhook = w.id group by w.id, w.url, w.at, w.paused_at
                order by w.at, w.id
            """,
            cancellation
        );

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        from it in await Read(cancellation)
        where it.PausedAt is not null
        let host = new Uri(it.Url).Host
        select new Trouble(
            $"webhook/{it.Id}/{it.PausedAt:O}",
            $"发往 {host} 的回调连续失败，已经暂停。对方恢复后，请点“恢复”。",
            $"The webhook to {host} kept failing and is paused. Resume it once the other side works again.",
            "/admin/tokens"
        );

    public async Task<(Refusal? Refusal, WebhookSecret? Secret)> Add(string actorId, string? url)
    {
        if (outside.Read(url) is not { } address)
        {
            return (AddressRefusals.OutsideAddress, null);
        }

        var made = new WebhookSecret(
            Ids.New("w-"),
            $"whsec_{Convert.ToBase64String(RandomNumberGenerator.GetBytes(SecretBytes))}"
        );
        var refusal = await commands.Run(
            new Changes()
                .Must(
                    $"""
                    insert into webhook (id, url, secret, at) values ({made.Id}, {address.AbsoluteUri}, {made.Secret},
                        {clock.Now()})
                    """
                )
                .Audit(WebhookActions.Add, made.Id),
            actorId
        );
        return (refusal, refusal is null ? made : null);
    }

    public Task<Refusal?> Remove(string actorId, string id) =>
        commands.Run(
            new Changes()
                .May($"delete from webhook where id = {id}")
                .May($"delete from webhook_call where webhook = {id}")
                .Audit(WebhookActions.Remove, id),
            actorId
        );

    /// <summary>All calls that wait are made at once.</summary>
    public Task<Refusal?> Resume(string actorId, string id) =>
        commands.Run(
            new Changes()
                .May($"update webhook set paused_at = null where id = {id}")
                .May($"update webhook_call set tries = 0, next_at = {clock.Now()} where webhook = {id}")
                .Audit(WebhookActions.Resume, id),
            actorId
        );

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Round();

    /// <summary>
    /// Makes all calls that are due, beside each other: one address that hangs delays no other for long.
    /// </summary>
    internal async Task Round()
    {
        await JobTurn.Each(await Overflowing(), Trim);
        var due = await database.Query<Call>(
            $"""
            select c.id, c.webhook, c.kind, c.subject, c.at, c.until, c.tries, w.url, w.secret from webhook_call c
                join webhook w on w.id = c.webhook
            where c.next_at <= {clock.Now()} and w.paused_at is null order by c.next_at, c.at, c.id limit {Page}
            """
        );
        await JobTurn.All(due, atOnce: Beside, Make);
    }

    public static Sql PauseAll(DateTimeOffset now) => $"update webhook set paused_at = {now} where paused_at is null";

    public static Sql ForgetAddresses => $"update webhook set url = 'https://lost.invalid/'";

    public static Sql Cancel(string subject) => $"delete from webhook_call where subject = {subject}";

    /// <summary>
    /// After a restore. A backup holds no calls, and one that was waiting may be two days older than the backup or the pause.
    /// </summary>
    public static Sql ReportLoss(DateTimeOffset backupAt, DateTimeOffset now) =>
        $"""
            insert into webhook_call (id, webhook, kind, subject, at, until, tries, next_at)
            select {Ids.New("")} || id, id, {Missed}, id,
                coalesce(paused_at, {backupAt}) - {(long)TimeSpan.FromDays(2).TotalMilliseconds}, {now}, 0, {now}
            from webhook
            """;

    private Task<IReadOnlyList<string>> Overflowing() =>
        database.Query<string>(
            $"""
            select w.id from webhook w where w.paused_at is not null
                and (select count(*) from webhook_call c where c.webhook = w.id and c.kind <> {Missed}) > {MaxWaiting}
            """
        );

    /// <summary>Replaces the oldest calls, and any earlier report of a gap, with one call that covers them all.</summary>
    private Task Trim(string webhook)
    {
        var id = Ids.New("");
        Sql dropped = $"""
            from webhook_call where webhook = {webhook} and id <> {id} and id not in (
                select id from webhook_call where webhook = {webhook} and kind <> {Missed} order by at desc, id limit {MaxWaiting})
            """;
        return database.WriteAsync(
            async (_, transaction) =>
            {
                await transaction.Execute(
                    $"""
                    insert into webhook_call (id, webhook, kind, subject, at, until, tries, next_at)
                    select {id}, webhook, {Missed}, webhook, min(at), max(coalesce(until, at)), 0, min(at) {dropped} group by webhook
                    """
                );
                // On PostgreSQL, a call that has arrived since must not push out one that the report does not cover.
                return await transaction.Execute(
                    $"delete {dropped} and at <= (select until from webhook_call where id = {id})"
                );
            },
            default
        );
    }

    private async Task Make(Call call)
    {
        var (fault, gone) = await Post(call);
        if (fault is null)
        {
            await database.Execute($"delete from webhook_call where id = {call.Id}");
            return;
        }

        LogFailed(call.Webhook, fault);
        await database.Execute($"update webhook set why = {fault} where id = {call.Webhook}");
        var now = clock.Now();
        if (call.Tries < Pauses.Length && !gone)
        {
            await database.Execute(
                $"update webhook_call set tries = {call.Tries + 1}, next_at = {now + Pauses[call.Tries]} where id = {call.Id}"
            );
        }
        else if (
            await database.Execute(
                $"update webhook set paused_at = {now} where id = {call.Webhook} and paused_at is null"
            ) == 1
        )
        {
            await database.Execute(
                Alarm.Line($"webhook/{call.Webhook}/{now.ToUnixTimeMilliseconds()}", now, operators)
            );
        }
    }

    /// <summary>What went wrong, and whether the other side wants no more calls.</summary>
    private async Task<(string? Fault, bool Gone)> Post(Call call)
    {
        var now = clock.Now();
        var body = JsonSerializer.Serialize(
            new
            {
                type = call.Kind,
                timestamp = call.At,
                data = call.Until is { } until
                    ? new
                    {
                        id = call.Subject,
                        from = call.At,
                        until,
                    }
                    : (object)new { id = call.Subject },
            }
        );
        using var request = new HttpRequestMessage(HttpMethod.Post, call.Url)
        {
            Content = new StringContent(body, Encoding.UTF8, new MediaTypeHeaderValue("application/json")),
            Headers =
            {
                { "webhook-id", call.Id },
                { "webhook-timestamp", $"{now.ToUnixTimeSeconds()}" },
                { "webhook-signature", new StandardWebhook(call.Secret).Sign(call.Id, now, body) },
            },
        };
        try
        {
            using var answer = await outside.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            return (
                answer.IsSuccessStatusCode ? null : $"{(int)answer.StatusCode}",
                answer.StatusCode == HttpStatusCode.Gone
            );
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
        {
            return (fault is HttpRequestException ? "unreachable" : "timeout", false);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Webhook {Webhook} did not take a call: {Fault}")]
    private partial void LogFailed(string webhook, string fault);

    [method: ExplicitConstructor]
    private sealed record Call(
        string Id,
        string Webhook,
        string Kind,
        string Subject,
        DateTimeOffset At,
        DateTimeOffset? Until,
        int Tries,
        string Url,
        string Secret
    );
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class WebhookActions
{
    public const string Add = "webhook.add";
    public const string Remove = "webhook.remove";
    public const string Resume = "webhook.resume";
}
