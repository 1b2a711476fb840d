using System.Runtime.InteropServices;
using System.Text.Json;
using Grains.Gatherings;
using Grains.Rules;
using Grains.Time;
using Grains.VirtualBranches;
using Storage;

namespace Grains.Elections;

/// <summary>Takes the ballots of one box in turn, because each replaces the one sealed tally (ADR 9). Key: the box's id.</summary>
[Alias("secret-box")]
public interface ISecretBoxGrain : IGrainWithStringKey
{
    /// <summary>The first ballot counts. The same request again gets the same answer.</summary>
    [Alias("cast")]
    Task<Refusal?> Cast(string member, string? request, int[] choices);

    /// <summary>Stores the result and destroys the key. Does nothing if the box is closed already.</summary>
    /// <param name="minBallots">With fewer, no result is kept.</param>
    /// <param name="minAnswers">A question with fewer keeps no counts.</param>
    [Alias("close")]
    Task<Refusal?> Close(int minBallots, int minAnswers);
}

/// <summary>Keeps nothing in memory. Ballots are not recorded as commands, because that would say who voted and when.</summary>
internal sealed class SecretBoxGrain(CommandRunner commands, HubDatabase database, SecretBoxes boxes, TimeProvider clock) : Grain, ISecretBoxGrain
{
    internal const string Seal = "box";

    private string Id => this.GetPrimaryKeyString();

    public async Task<Refusal?> Cast(string member, string? request, int[] choices)
    {
        if (await boxes.Find(Id) is not { } box || await boxes.Mark(Id, member) is not { } mark)
        {
            return Rulebook.BoxNoVote;
        }

        if (!Room.IsClientId(request) || choices.Length != box.Questions || choices.Any(choice => choice < SecretBox.Skipped || choice >= box.Options))
        {
            return Rulebook.Invalid;
        }

        if (mark.Length > 0)
        {
            return mark == request ? null : Rulebook.BoxVoted;
        }

        if (box.ClosedAt is not null)
        {
            return await boxes.HasTaken(Id, member, request) ? null : Rulebook.BoxClosed;
        }

        if (await Tally(box) is not { } tally)
        {
            return Rulebook.BoxLost;
        }

        foreach (var (question, choice) in choices.Index().Where(static it => it.Item != SecretBox.Skipped))
        {
            tally[(question * box.Options) + choice]++;
        }

        return await commands.Run(new Changes()
            .Must($"update secret_box set ballots = ballots + 1 where id = {Id} and ballots = {box.Ballots} and closed_at is null")
            .Must($"update secret_box_voter set request = {request} where box = {Id} and member = {member} and request = ''")
            .Write(new SealedTally(Id, Seal, MemoryMarshal.AsBytes<int>(tally).ToArray())));
    }

    public async Task<Refusal?> Close(int minBallots, int minAnswers)
    {
        if (await boxes.Find(Id) is not { ClosedAt: null } box)
        {
            return null;
        }

        var result = box.Ballots >= minBallots && await Tally(box) is { } tally
            ? JsonSerializer.Serialize(tally.Chunk(box.Options).Select(counts => counts.Sum() >= minAnswers ? counts : []))
            : null;
        return await commands.Run(new Changes()
            .Must($"update secret_box set closed_at = {clock.Now()}, result = {result} where id = {Id} and ballots = {box.Ballots} and closed_at is null")
            // Beside a result, a list of who voted gives a lone ballot away. Only the random ids stay, to answer retries.
            .May($"insert into secret_box_voter (box, member) select distinct box, '#' || request from secret_box_voter where box = {Id} and request <> '' order by 2")
            .May($"update secret_box_voter set request = '' where box = {Id}")
            .Write(new SealedTally(Id, Seal, null)));
    }

    /// <summary>Null if the key was lost.</summary>
    private async Task<int[]?> Tally(SecretBox box)
    {
        var seals = PollSeals.Of(database);
        await seals.Learn(Id, default);
        return await database.First<string>($"select counts from ballot_count where gathering = {Id} and poll = {Seal}") is { } text
            ? seals.Open(Id, Seal, text)
            : new int[box.Questions * box.Options];
    }
}
