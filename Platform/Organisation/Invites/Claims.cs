using System.Security.Cryptography;

namespace Platform.Organisation;

/// <summary>Where a claim stands. The names are stored; never rename one.</summary>
public enum ClaimState
{
    Waiting,
    Confirmed,
    Refused,
}

/// <summary>What somebody learns of their own claim.</summary>
/// <param name="Digits">Four digits that the officer sees too, to tell two claims apart.</param>
[method: ExplicitConstructor]
public sealed record OwnClaim(ClaimState State, string Digits);

/// <summary>
/// The side of somebody who has scanned a group's code. Nothing here reads the roster, so no answer and no delay can tell
/// who is on it. A claim is known by a ticket that the claimant's device made.
/// </summary>
public sealed class Claims(CommandRunner commands, HubDatabase database, InvitationNews news, TimeProvider clock)
    : IFeature
{
    /// <summary>Claims that may wait under one code.</summary>
    public const int MaxWaiting = 2_000;

    /// <summary>Sent again with its ticket, it is the same claim.</summary>
    /// <param name="hash">Of the password that the account gets if an officer confirms.</param>
    public async Task<Refusal?> Make(NodeRow node, string ticket, string name, string phone, string hash)
    {
        var now = clock.Now();
        Sql waiting =
            $"select count(*) from account_claim where node = {node.Id} and state = 'Waiting' and until > {now}";
        return await database.First<long>(waiting) >= MaxWaiting
            ? InvitationRefusals.Crowded
            : await commands.Run(
                (await news.Around(node.Path)).May(
                    $"""
                    insert into account_claim (id, node, name, phone, hash, digits, state, at, until)
                    values ({SessionToken.IdOf(ticket)}, {node.Id}, {name}, {phone}, {hash},
                        {RandomNumberGenerator.GetString("0123456789", 4)},
                        'Waiting', {now}, {now + AccountLimits.CodeLife})
                    on conflict do nothing
                    """
                ),
                actorId: ""
            );
    }

    public Task<OwnClaim?> Find(string ticket) =>
        database.First<OwnClaim>(
            $"select state, digits from account_claim where id = {SessionToken.IdOf(ticket)} and until > {clock.Now()}"
        );

    /// <summary>The account that a confirmed claim has opened and the hash that it got, the first time only.</summary>
    public async Task<Credential?> Spend(string ticket)
    {
        Sql confirmed = $"id = {SessionToken.IdOf(ticket)} and state = 'Confirmed' and until > {clock.Now()}";
        var opened = await database.First<Credential>(
            $"select member, hash, 0 as must_change from account_claim where {confirmed}"
        );
        return opened is not null && await database.Execute($"delete from account_claim where {confirmed}") > 0
            ? opened
            : null;
    }
}
