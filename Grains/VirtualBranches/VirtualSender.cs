using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>Brings a request's command to its virtual branch.</summary>
public sealed class VirtualSender(IGrainFactory grains, CommandStore commands) : IFeature
{
    public Task<CommandOutcome> Submit(string id, Actor actor, VirtualCommand command)
    {
        var branch = grains.GetGrain<IVirtualBranchGrain>(id);
        // No fingerprint is taken of a ballot.
        return command is CastVote || !RequestId.IsValid(command.RequestId)
            ? branch.Submit(actor, command)
            : commands.InGrain(actor.Member, command.RequestId!, () => branch.Submit(actor, command));
    }
}
