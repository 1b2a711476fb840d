namespace Platform.Organisation;

/// <summary>An officer has had the account in hand, and no other has confirmed since who uses it.</summary>
/// <param name="Since">When the code was issued.</param>
/// <param name="IsReset">The code replaced an earlier way in, or the confirmation was refused.</param>
/// <param name="HasAsked">The holder has asked to be confirmed.</param>
/// <param name="HasWitness">Another member has confirmed the owner (<see cref="OwnerChecks"/>).</param>
[method: ExplicitConstructor]
public sealed record AccountDoubt(DateTimeOffset Since, bool IsReset, bool HasAsked, bool HasWitness);

public sealed record RequestConfirmation(string? RequestId);

/// <summary>What the holder of an account under <see cref="IdentityLock"/> can learn and do about it.</summary>
public sealed class UnconfirmedAccounts(CommandRunner commands, HubDatabase database, OwnerChecks checks)
    : IFeature,
        IFlowDeciders
{
    private const string Note = "本人请求确认";

    public Task<AccountDoubt?> Find(string member) => IdentityLock.Find(database, member);

    /// <summary>Refuses to touch a private text that was written before the account's code.</summary>
    public async Task<Refusal?> CheckEarlier(string member, DateTimeOffset? writtenAt) =>
        writtenAt is not null && writtenAt < (await Find(member))?.Since ? AccountRefusals.Unconfirmed : null;

    Flow IFlowDeciders.Flow => Flow.Identity;

    async Task<WaitsFor?> IFlowDeciders.WaitsFor(Actor asker, NodeRow node) => await WaitsFor(asker);

    /// <summary>The nearest officers who could end the lock.</summary>
    public Task<WaitsFor> WaitsFor(Actor holder) =>
        FlowQueries.Holders(
            database,
            Flow.Identity,
            $"o.node in {NodePaths.Upwards(holder.Path)} and {IdentityLock.MayEnd($"o", $"{holder.Member}", IdentityLock.Issuer(holder.Member))}"
        );

    /// <summary>Puts the account on the officers' desks. A first code is not there by itself unless the branch keeps dues.</summary>
    public Task<Refusal?> Request(Actor actor, RequestConfirmation request) =>
        commands.Run(actor.Member, request.RequestId, "ask-confirmation", async _ =>
            await Find(actor.Member) is not null
            && (await WaitsFor(actor)).Posts is []
            && await checks.Confirmers(actor.Member) is []
                ? AccountRefusals.NoConfirmer
                : (await checks.Notify(actor.Member))
                    .May(
                        $"update dues_request set note = {Note} where member = {actor.Member} and {IdentityLock.Locks}"
                    )
                    .NotifyWorklist(actor.Branch.Id)
        );
}
