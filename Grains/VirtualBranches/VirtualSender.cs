using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>
/// Sends the command of an HTTP request to the grain of its virtual branch or life group. For a retry, it also has
/// <see cref="CommandStore"/> check whether the content is the same as the first time.
/// </summary>
public sealed class VirtualSender(IGrainFactory grains, CommandStore commands) : IFeature
{
    public Task<CommandOutcome> Submit(string id, Actor actor, VirtualCommand command)
    {
        var branch = grains.GetGrain<IVirtualBranchGrain>(id);
        // A ballot is secret, so no fingerprint of its content is taken.
        return command is CastVote || !RequestId.IsValid(command.RequestId)
            ? branch.Submit(actor, command)
            : commands.RunOnceInGrain(actor.Member, command.RequestId!, () => branch.Submit(actor, command));
    }
}
