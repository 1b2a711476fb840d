namespace Grains.Gatherings;

/// <summary>Sound passes through the grain, which decides who is heard. It passes no journal.</summary>
internal sealed partial class GatheringGrain
{
    private OpenMicrophones? _toldMicrophones;

    public Task Sound(string member, byte[] packets)
    {
        if (!_dropped && _room?.Microphones.Admit(member, packets, Now) is { } run)
        {
            _relays.Play(run);
        }

        return Task.CompletedTask;
    }
}
