using System.Security.Cryptography;
using System.Text;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>An officer types the code that a screen shows.</summary>
public sealed record PairScreen(string? RequestId, string? Code);

/// <summary>A screen that waits with its code, or shows a gathering.</summary>
[method: ExplicitConstructor]
public sealed record HallScreen(string? Code, string? Gathering);

/// <summary>
/// Screens in halls. Nobody signs in on one: an officer pairs it with one meeting, and the pairing ends with that
/// meeting.
/// </summary>
public sealed class HallScreens(
    CommandRunner commands,
    HubDatabase database,
    LogQueries log,
    MeetingLogs logs,
    TimeProvider clock
) : IFeature
{
    private const int CodeDigits = 8;

    private static readonly TimeSpan CodeLife = TimeSpan.FromMinutes(10);

    private static Sql IsPaired =>
        $"exists (select 1 from gathering g where g.id = hall_screen.gathering and g.state in ('Planned', 'Open'))";

    /// <summary>Registers a new screen and returns its secret token.</summary>
    public async Task<string> Register()
    {
        var (token, now) = (Ids.New("h-"), clock.Now());
        await database.Execute($"delete from hall_screen where at <= {now - CodeLife} and not {IsPaired}");
        int added;
        do
        {
            var code = RandomNumberGenerator.GetString("0123456789", CodeDigits);
            added = await database.Execute(
                $"insert into hall_screen (id, code, at) values ({IdOf(token)}, {code}, {now}) on conflict do nothing"
            );
        } while (added == 0);
        return token;
    }

    /// <summary>Null once its code has expired or its meeting is over.</summary>
    public Task<HallScreen?> Find(string token) =>
        database.First<HallScreen>(
            $"select code, gathering from hall_screen where id = {IdOf(token)} and ((code is not null and at > {clock.Now() - CodeLife}) or {IsPaired})"
        );

    public Task<int> Count(string gathering) =>
        database.First<int>($"select count(*) from hall_screen where gathering = {gathering} and {IsPaired}");

    public Task<Refusal?> Pair(Actor actor, GatheringSummary meeting, PairScreen request) =>
        commands.Run(actor.Member, request.RequestId, $"pair {meeting.Info.Id}", async now =>
        {
            if (meeting.Terms.State is not (GatheringState.Planned or GatheringState.Open))
            {
                return GatheringRefusals.NotOpen;
            }

            if (RosterScope.CheckOwner(meeting.Info, actor) is { } reset)
            {
                return reset;
            }

            // A screen shows pinned messages, so in a 生活会 only its caller or somebody inside may add one.
            if (
                actor.Member != meeting.Info.Summoner
                && await logs.Authorize(meeting.Info.Id, actor.Member) is { } outside
            )
            {
                return outside;
            }

            var code = string.Concat(
                (request.Code ?? "").Where(static it => !char.IsWhiteSpace(it)).Select(RegistrationNumber.Narrow)
            );
            return
                await database.First<string>(
                    $"select id from hall_screen where code = {code} and at > {now - CodeLife}"
                )
                    is { } screen
                ? new Changes()
                    .Audit(HallActions.Pair, meeting.Info.Id)
                    .Must(
                        $"update hall_screen set code = null, gathering = {meeting.Info.Id} where id = {screen} and code = {code}"
                    )
                : HallRefusals.Pairing;
        });

    public Task<Refusal?> Unpair(Actor actor, string gathering) =>
        commands.Run(
            new Changes()
                .May($"delete from hall_screen where gathering = {gathering}")
                .Audit(HallActions.Unpair, gathering),
            actor.Member
        );

    /// <summary>Shows one message or question on the screens, or with null none.</summary>
    public async Task<Refusal?> Pin(Actor actor, string gathering, long? seq) =>
        seq is { } message && await log.Visible(gathering, [message], orQuestions: true) is not [{ Text.Length: > 0 }]
            ? HallRefusals.Pin
            : await commands.Run(
                new Changes()
                    .May(HallCodes.Create(gathering))
                    .Must($"update hall set pinned = {seq}, pinned_at = {clock.Now()} where gathering = {gathering}")
                    .Audit(HallActions.Pin, gathering, $"{seq}"),
                actor.Member
            );

    /// <summary>
    /// The text without its author. It leaves the screen if it is hidden, or edited into something that no officer has
    /// chosen.
    /// </summary>
    /// <param name="officer">The reader, who must be allowed to read the log; null for a paired screen.</param>
    public async Task<string?> Pinned(string gathering, string? officer) =>
        await database.First<(long Seq, DateTimeOffset At)?>(
            $"select pinned, pinned_at from hall where gathering = {gathering} and pinned is not null"
        )
            is var (seq, at)
        && (officer is null || await logs.Authorize(gathering, officer) is null)
        && await log.Visible(gathering, [seq], orQuestions: true) is [var message]
        && !(message.EditedAt > at)
            ? message.Text
            : null;

    private static string IdOf(string token) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class HallActions
{
    public const string Pair = "room.pair-screen";
    public const string Pin = "room.pin";
    public const string Unpair = "room.unpair-screens";
}
