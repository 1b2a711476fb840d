using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// Checks that scrutineers can sign in. They confirm the count of a vote on paper in their own accounts, so the vote
/// could not close otherwise.
/// </summary>
public sealed class ScrutineerAccounts(HubDatabase database) : IFeature
{
    /// <summary>
    /// Returns a refusal that names those who have never signed in, or who need a new code before they can again.
    /// </summary>
    public async Task<Refusal?> Check(IEnumerable<string> scrutineers) =>
        (await FindUnableToSignIn(scrutineers)).Select(static it => it.Name).ToArray() is [_, ..] names
            ? VoteRefusals.ScrutineerAccount.And(
                $"还不能登录的：{string.Join('、', names)}。",
                $"Without a way in yet: {string.Join(", ", names)}."
            )
            : null;

    /// <summary>Filters the people down to those who can sign in.</summary>
    public async Task<Candidate[]> WhoCanSignIn(Candidate[] people) =>
        [
            .. people.ExceptBy(
                (await FindUnableToSignIn(people.Select(static it => it.Member))).Select(static it => it.Id),
                static it => it.Member
            ),
        ];

    private Task<IReadOnlyList<(string Id, string Name)>> FindUnableToSignIn(IEnumerable<string> members) =>
        database.Query<(string, string)>(
            $"""
            select m.id, m.name from member m
            where m.id in {members.ToArray()} and (not {SignedIn.Ever($"m.id")}
                or (exists (select 1 from credential c where c.member = m.id and c.must_change = 1 and c.code_until = 0)
                    and not exists (select 1 from session s where s.member = m.id)))
            order by m.name
            """
        );
}
