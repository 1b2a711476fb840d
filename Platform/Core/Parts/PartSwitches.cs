using System.Diagnostics;

namespace Platform.Core;

public sealed record SwitchPart(string? RequestId, OptionalPart? Part, bool? On);

/// <summary>A part that cannot be switched off while something of it is under way.</summary>
public interface IPartGuard
{
    OptionalPart Part { get; }

    /// <summary>A condition that holds while something is under way.</summary>
    Sql IsBusy { get; }

    Refusal Refusal { get; }
}

/// <summary>
/// Switches optional parts on and off. Nothing is deleted: migrations, retention and the export of personal data go on,
/// so a part comes back with all its data. Every node follows a switch by the time that it is acknowledged.
/// </summary>
public sealed class PartSwitches(
    CommandRunner commands,
    HubDatabase database,
    IEnumerable<IPartGuard> guards,
    IEnumerable<IPartFollower> followers
) : IFeature
{
    /// <summary>For so long a reading serves pages, and for so long a switch waits before it answers.</summary>
    private static readonly TimeSpan Trust = TimeSpan.FromMilliseconds(250);

    private volatile Reading? _last;

    /// <summary>A condition, for a part that is built on no other.</summary>
    public static Sql IsOff(OptionalPart part) => $"exists (select 1 from part_off where part = {part})";

    public async Task<PartStates> Read(CancellationToken cancellation = default) =>
        new([
            .. (await database.Query<string>($"select part from part_off", cancellation))
                // A later release may have stored a part that this one does not know.
                .Where(Enum.GetNames<OptionalPart>().Contains)
                .Select(Enum.Parse<OptionalPart>),
        ]);

    /// <summary>For what every page asks. Work that a switch itself sets off needs <see cref="Read"/>.</summary>
    public async ValueTask<PartStates> Recent(CancellationToken cancellation = default) =>
        _last is { } last && Stopwatch.GetElapsedTime(last.AskedAt) < Trust
            ? last.States
            : (_last = new Reading(Stopwatch.GetTimestamp(), await Read(cancellation))).States;

    public async Task<Refusal?> Switch(Actor actor, SwitchPart request)
    {
        var refusal = await Store(actor, request);
        var stored = Stopwatch.GetTimestamp();
        // A timer can fire a little early.
        while (refusal is null && Stopwatch.GetElapsedTime(stored) < Trust)
        {
            await Task.Delay(Trust / 10);
        }

        return refusal;
    }

    private Task<Refusal?> Store(Actor actor, SwitchPart request) =>
        commands.Run(actor.Member, request.RequestId, $"switch {request.Part} {request.On}", async _ =>
        {
            if (Rights.AuthorizePolicy(actor) is { } refusal)
            {
                return refusal;
            }

            if (request is not { Part: { } part, On: { } on } || !Enum.IsDefined(part))
            {
                return CommonRefusals.Invalid;
            }

            var changes = new Changes()
                .Audit(on ? PartActions.On : PartActions.Off, NodePaths.Upwards(actor.Path)[^1], $"{part}")
                .Push(actor.Member, NoticeKinds.Me, actor.Member);
            foreach (var follower in followers)
            {
                follower.Switched(changes);
            }

            return changes.Then(on ? await SwitchOn(part) : await SwitchOff(part));
        });

    private async Task<Changes> SwitchOn(OptionalPart part) =>
        PartStates.BaseOf(part) is { } below && !(await Read()).IsOn(below)
            ? PartRefusals.Needs(below)
            : new Changes().May($"delete from part_off where part = {part}");

    private async Task<Changes> SwitchOff(OptionalPart part)
    {
        foreach (var guard in guards.Where(it => it.Part == part))
        {
            if (await database.First<bool>($"select case when {guard.IsBusy} then 1 else 0 end"))
            {
                return guard.Refusal;
            }
        }

        return new Changes().May(Off(part));
    }

    internal static Sql Off(OptionalPart part) => $"insert into part_off (part) values ({part}) on conflict do nothing";

    private sealed record Reading(long AskedAt, PartStates States);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class PartActions
{
    public const string Off = "part.off";
    public const string On = "part.on";
}
