using System.Text.Json;

namespace Platform.Core;

/// <summary>
/// Takes the ballots of one box in turn, because each replaces the one sealed tally (ADR 9). Key: the box's id.
/// </summary>
[Alias("secret-box")]
public interface ISecretBoxGrain : IGrainWithStringKey
{
    /// <summary>The first ballot counts. The same request again gets the same answer.</summary>
    [Alias("cast")]
    Task<Refusal?> Cast(Actor voter, string? request, int[] choices);

    /// <summary>False for everybody once the box is closed.</summary>
    [Alias("has-voted")]
    Task<bool> HasVoted(string member);

    /// <summary>Stores the result and destroys the key. Does nothing if the box is closed already.</summary>
    /// <param name="minBallots">With fewer, no result is kept.</param>
    /// <param name="minAnswers">A question with fewer keeps no counts.</param>
    /// <param name="skipsOwn">
    /// Each question is about a voter, who doesn't answer it. The result then hides who voted.
    /// </param>
    [Alias("close")]
    Task<Refusal?> Close(int minBallots, int minAnswers, bool skipsOwn = false);
}

/// <summary>
/// Keeps nothing in memory. Ballots are not recorded as commands, because that would say who voted and when.
/// </summary>
internal sealed class SecretBoxGrain(
    CommandRunner commands,
    HubDatabase database,
    SecretBoxes boxes,
    TimeProvider clock
) : Grain, ISecretBoxGrain
{
    internal const string Seal = "box";

    private string Id => this.GetPrimaryKeyString();

    public async Task<Refusal?> Cast(Actor voter, string? request, int[] choices)
    {
        var member = voter.Member;
        if (await boxes.Find(Id) is not { } box || !await boxes.Lists(Id, member))
        {
            return BoxRefusals.NoVote;
        }

        if (voter.CheckOwner() is { } reset)
        {
            return reset;
        }

        if (
            request is null
            || !RequestId.IsValid(request)
            || choices.Length != box.Questions
            || choices.Any(choice => choice < SecretBox.Skipped || choice >= box.Options)
        )
        {
            return CommonRefusals.Invalid;
        }

        if (box.ClosedAt is not null)
        {
            return await boxes.HasTaken(Id, member, request) ? null : BoxRefusals.Closed;
        }

        if (await Tally(box) is not { } tally)
        {
            return BoxRefusals.Lost;
        }

        if (tally.HasVoted(member))
        {
            return tally.HasTaken(member, request) ? null : BoxRefusals.Voted;
        }

        tally.Add(
            member,
            request,
            choices
                .Index()
                .Where(static it => it.Item != SecretBox.Skipped)
                .Select(it => (it.Index * box.Options) + it.Item)
        );
        return await commands.Run(
            new Changes()
                .Must(
                    $"update secret_box set ballots = {tally.Ballots} where id = {Id} and ballots = {box.Ballots} and closed_at is null"
                )
                .Write(new SealedTally(Id, Seal, tally))
        );
    }

    public async Task<bool> HasVoted(string member) =>
        await boxes.Find(Id) is { ClosedAt: null } box && (await Tally(box))?.HasVoted(member) == true;

    public async Task<Refusal?> Close(int minBallots, int minAnswers, bool skipsOwn)
    {
        if (await boxes.Find(Id) is not { ClosedAt: null } box)
        {
            return null;
        }

        var tally = await Tally(box);
        var result =
            tally?.Ballots >= minBallots
                ? JsonSerializer.Serialize(
                    tally
                        .Counts.Chunk(box.Options)
                        .Select(counts => skipsOwn && counts.Sum() == tally.Ballots ? WithoutOne(counts) : counts)
                        .Select(counts => counts.Sum() >= minAnswers ? counts : [])
                )
                : null;
        return await commands.Run(
            new Changes()
                .Must(
                    $"""
                    update secret_box set closed_at = {clock.Now()}, result = {result},
                        ballots = {tally?.Ballots ?? box.Ballots}
                    where id = {Id} and ballots = {box.Ballots} and closed_at is null
                    """
                )
                .Insert($"secret_box_voter (box, member)", tally?.Receipts ?? [], receipt => $"{Id}, {receipt.Member}")
                .Write(new SealedTally(Id, Seal, null))
        );
    }

    // Somebody who didn't vote has one answer more than those who did. Leaving out the median makes the totals equal
    // and keeps the dissenting answers. Of two in the middle, the more frequent goes.
    private static int[] WithoutOne(int[] counts)
    {
        int[] answers = [.. counts.SelectMany(static (count, option) => Enumerable.Repeat(option, count))];
        var (lower, upper) = (answers[(answers.Length - 1) / 2], answers[answers.Length / 2]);
        counts[counts[upper] > counts[lower] ? upper : lower]--;
        return counts;
    }

    private Task<SecretTally?> Tally(SecretBox box) =>
        SecretTally.Read(database, Id, Seal, new SecretTally(Id, box.Questions * box.Options));
}
