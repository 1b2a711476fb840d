namespace Grains.Gatherings;

/// <summary>Sound passes through the grain, which decides who is heard. It passes no journal.</summary>
internal sealed partial class GatheringGrain
{
    private OpenMicrophones? _toldMicrophones;

    public Task Sound(string member, byte[] packets)
    {
        var now = Now;
        if (!_dropped && _room?.Microphones.Admit(member, packets, now) is { } run)
        {
            _relays.Play(run);
            if (_room.IsRecording)
            {
                (_tape ??= new Tape()).Add(member, packets, now);
            }
        }

        return Task.CompletedTask;
    }
}
