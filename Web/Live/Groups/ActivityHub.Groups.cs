using System.Text.Json;
using Grains.Gatherings;
using Platform.Http;

namespace Web.Live;

/// <summary>A group is a room of its own, which a client joins beside the hall (docs/api/voice.md).</summary>
public sealed partial class ActivityHub
{
    public async Task<IHubAnswer> FindGroup(string? gathering)
    {
        var me = Me();
        if (!Shape.Id(gathering) || me.Seats.Find(gathering) is null)
        {
            return new GroupFound(GatheringRefusals.NotInside, null);
        }

        var answer = await relays.Gate(gathering).Submit(new FindGroup(await actors.Get(me)));
        return new GroupFound(answer.Refusal, answer.Group);
    }
}

/// <param name="Group">Null for somebody who stays in the hall.</param>
public sealed record GroupFound(Refusal? Refusal, string? Group) : IHubAnswer
{
    public void WriteTo(Utf8JsonWriter writer)
    {
        writer.WriteBoolean("ok"u8, true);
        if (Group is not null)
        {
            writer.WriteString("group"u8, Group);
        }
    }
}
