using System.Globalization;
using System.Text.Json;
using Grains.Gatherings;
using Modules.Cases;
using Modules.Meetings;
using Modules.Study;
using Platform.Http;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Encodes the events of <see cref="IActivityClient"/>, each once for all connections that get it. The frequent ones are written by
/// hand, and the others are serialized from their records. <see cref="FrameWriter"/> encodes the event <c>frame</c>.
/// </summary>
public static class Events
{
    private static readonly Dictionary<string, string> NameByMethod = typeof(IActivityClient)
        .GetMethods()
        .ToDictionary(
            static method => method.Name,
            static method => JsonNamingPolicy.CamelCase.ConvertName(method.Name)
        );

    public static string FrameName { get; } = NameByMethod[nameof(IActivityClient.Frame)];

    /// <summary>The names of all events, as they are sent.</summary>
    public static IReadOnlyCollection<string> Names => NameByMethod.Values;

    public static ReadyMessage Resync(
        string gathering,
        string epoch,
        SharedSnapshot snapshot,
        string member,
        bool officer
    ) => Encode(nameof(IActivityClient.Resync), (gathering, epoch, snapshot, member, officer), static (writer, state) =>
        {
            writer.WriteStartObject();
            writer.WriteString("g"u8, state.gathering);
            writer.WriteString("e"u8, state.epoch);
            writer.WritePropertyName("snapshot"u8);
            state.snapshot.WriteTo(writer, state.member, state.officer);
            writer.WriteEndObject();
        });

    public static ReadyMessage Roster(string gathering, RosterStatus[] lines, Counts counts) =>
        Encode(nameof(IActivityClient.Roster), (gathering, lines, counts), static (writer, state) =>
        {
            writer.WriteStartObject();
            writer.WriteString("g"u8, state.gathering);
            writer.WriteStartArray("lines"u8);
            foreach (var line in state.lines)
            {
                RosterJson.Write(writer, line);
            }

            writer.WriteEndArray();
            BriefJson.Write(writer, state.counts);
            writer.WriteEndObject();
        });

    public static ReadyMessage Units(UnitsEvent units) => Serialize(nameof(IActivityClient.Units), units);

    public static ReadyMessage Branch(BranchLive live) => Serialize(nameof(IActivityClient.Branch), live);

    public static ReadyMessage Participation(ParticipationLive live) =>
        Serialize(nameof(IActivityClient.Participation), live);

    public static ReadyMessage News(GatheringNews news, Mine mine) =>
        Encode(nameof(IActivityClient.News), (news, mine), static (writer, state) =>
        {
            var brief = state.news.Gathering;
            writer.WriteStartObject();
            writer.WriteString("kind"u8, state.news.Kind);
            writer.WritePropertyName("gathering"u8);
            BriefJson.Write(writer, brief.Info, brief.Terms, brief.Counts, state.mine);
            writer.WriteEndObject();
        });

    public static ReadyMessage Points(PointsPush push) => Encode(nameof(IActivityClient.Points), push, Write);

    /// <summary>Encodes what happened in a consultation as this party sees it, in the same shapes as over HTTP.</summary>
    public static ReadyMessage Consultation(ConsultationPush push, string member) =>
        Serialize(
            nameof(IActivityClient.Consultation),
            new ConsultationPushView(push.Consultation.For(member), ConsultationEntryView.GetAll(push.Entries))
        );

    public static ReadyMessage Notice(Notice notice) => Serialize(nameof(IActivityClient.Notice), notice);

    public static ReadyMessage Posted(ChatNews news) =>
        Serialize(nameof(IActivityClient.Posted), new PostedEvent(RoomId.OfChat(news.Node), news.Posts, news.Recount));

    public static ReadyMessage Study(StudyNews news)
    {
        var kind = news switch
        {
            { IsGone: true } => "gone",
            { IsUrgent: true } => "urgent",
            { Item.Version: > 1 } => "changed",
            _ => "new",
        };
        var item = news.IsGone ? null : StudyBrief.From(news.Item);
        return Serialize(nameof(IActivityClient.Study), new StudyEvent(kind, news.Item.Id, item));
    }

    public static ReadyMessage Reflections(string item, ReflectionView[] changed) =>
        Serialize(nameof(IActivityClient.Reflections), new ReflectionsEvent(item, changed));

    public static ReadyMessage Microphones(string gathering, Microphone[] open) =>
        Serialize(nameof(IActivityClient.Microphones), new MicrophonesEvent(gathering, open));

    /// <summary>Encodes sound packets as Base64, for a connection that cannot receive binary messages.</summary>
    public static ReadyMessage Sound(byte[] packets) =>
        Encode(nameof(IActivityClient.Sound), packets, static (writer, state) => writer.WriteBase64StringValue(state));

    public static ReadyMessage Bye(ByeCode code, int returnAfterMs) =>
        Serialize(nameof(IActivityClient.Bye), new ByeEvent(code.Code, code.Zh, code.En, returnAfterMs));

    /// <summary>Writes the JSON that <see cref="PointsEvent"/> describes.</summary>
    public static void Write(Utf8JsonWriter writer, PointsPush push)
    {
        var entry = push.Entry;
        writer.WriteStartObject();
        writer.WriteNumber("seq"u8, entry.Seq);
        writer.WriteString("rule"u8, entry.Rule);
        writer.WriteString("zh"u8, push.Zh);
        writer.WriteString("en"u8, push.En);
        writer.WriteNumber("points"u8, entry.Points);
        writer.WriteNumber("at"u8, entry.At.ToUnixTimeMilliseconds());
        writer.WriteString("date"u8, entry.LocalDate.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        writer.WriteNumber("today"u8, push.Today);
        if (push.CapLeft is { } left)
        {
            writer.WriteNumber("capLeft"u8, left);
        }

        writer.WriteStartObject("source"u8);
        WriteSource(writer, PointSource.From(entry.Source, null));
        writer.WriteEndObject();
        writer.WriteBoolean("reversal"u8, entry.Reversal);
        writer.WriteEndObject();
    }

    private static ReadyMessage Encode<T>(string method, T state, Action<Utf8JsonWriter, T> write) =>
        HubJson.Event(NameByMethod[method], state, write);

    private static ReadyMessage Serialize<T>(string method, T argument) =>
        Encode(method, argument, static (writer, value) => JsonSerializer.Serialize(writer, value, ApiJson.Options));

    private static void WriteSource(Utf8JsonWriter writer, PointSource source)
    {
        foreach (var (name, place) in new[] { ("gathering", source.Gathering), ("item", source.Item) })
        {
            if (place is not null)
            {
                writer.WriteString(name, place);
            }
        }

        if (source.Seq is { } seq)
        {
            writer.WriteNumber("seq"u8, seq);
        }
    }
}
