using Platform.Core;
using Platform.Storage;

namespace Bench.Noon;

/// <summary>
/// The demo's enterprise, cut down to those who take part in a break. They are whole branches, and the others are taken off
/// the roster, so that a member meets as full a chat and as complete a gathering at any size.
/// </summary>
internal sealed class Canteen(
    HubDatabase database,
    IReadOnlyList<string> people,
    string[] tokens,
    string root,
    string? spare,
    CancellationToken cancellation
)
{
    private static readonly TimeSpan Morning = TimeSpan.FromSeconds(30);

    /// <summary>Whoever has left has nothing to read and no chat.</summary>
    private static Sql InParty =>
        $"category in ('Full', 'Probationary', 'Disciplined') and node <> {OutsideTree.NoBranch}";

    public static async Task<Canteen> SetAsync(HubDatabase database, int members, CancellationToken cancellation)
    {
        var (secretary, root) = await database.First<(string, string)>(
            $"""
            select o.member, o.node from office o join node n on n.id = o.node where n.parent is null
                and n.kind = 'Committee' and o.role = 'Secretary'
            """,
            cancellation
        );
        Sql chosen = $"select id from member where {InParty} order by id <> {secretary}, node, id limit {members}";
        // Neighbours don't arrive together.
        var people = await database.Query<string>(
            $"select id from ({chosen}) chosen order by id <> {secretary}, id",
            cancellation
        );
        var spare = await database.First<string>(
            $"""
            select m.node from member m join node n on n.id = m.node
            where n.kind = 'Branch' and {InParty} and m.node not in (select node from member where id in ({chosen}))
            group by m.node order by count(*) desc, m.node limit 1
            """,
            cancellation
        );
        await database.Execute(
            $"update member set category = 'Applicant' where {InParty} and node <> {spare ?? ""} and id not in ({chosen})",
            cancellation
        );
        await database.Execute($"update credential set must_change = 0", cancellation);
        return new Canteen(database, people, await Provision.SignInAsync(database, people), root, spare, cancellation);
    }

    public Phone[] Phones(Lunch lunch) => Phones(lunch, people, tokens);

    public Task<string> SummonAsync(string url) => Summons.OpenAsync(url, tokens[0], cancellation, root, subtree: true);

    /// <summary>
    /// The activists use the hub in the morning, and a branch meets if one is left over, so that the code is compiled
    /// by noon.
    /// </summary>
    public async Task MorningAsync(string url, Uplink uplink)
    {
        using Lunch reading = new(url, uplink, Morning, cancellation),
            meeting = new(url, uplink, Morning, cancellation);
        var activists = await PhonesAsync(reading, $"category = 'Activist'");
        var branch = await PhonesAsync(meeting, $"{InParty} and node = {spare ?? ""}");
        await Task.WhenAll(
            reading.WarmUpAsync(activists),
            branch is []
                ? Task.CompletedTask
                : meeting.PlayAsync(branch, () => Summons.OpenAsync(url, tokens[0], cancellation, spare!))
        );
        Array.ForEach(branch, static phone => phone.Dispose());
    }

    /// <summary>What was acknowledged and is not stored, and what a member of the room missed.</summary>
    public async Task<long> LostAsync(Phone[] phones)
    {
        var lost = 0L;
        foreach (var phone in phones)
        {
            lost += await phone.LostAsync(database);
        }

        return lost;
    }

    private static Phone[] Phones(Lunch lunch, IReadOnlyList<string> members, string[] sessions) =>
        [.. members.Select((member, nth) => new Phone(lunch, member, sessions[nth], nth))];

    private async Task<Phone[]> PhonesAsync(Lunch lunch, Sql which)
    {
        var members = await database.Query<string>($"select id from member where {which}", cancellation);
        return Phones(lunch, members, await Provision.SignInAsync(database, members));
    }
}
