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

/// <summary>Encoders of every event but <c>frame</c>, which a room's ring makes (<see cref="FrameWriter"/>).</summary>
public static class Events
{
    /// <summary>Names of all events; a test holds the protocol to them.</summary>
    public static readonly IReadOnlyList<string> Names =
    [
        "frame",
        "resync",
        "roster",
        "branch",
        "news",
        "points",
        "consultation",
        "posted",
        "notice",
        "study",
        "reflections",
        "microphones",
        "sound",
        "bye",
    ];

    public static ReadyMessage Resync(
        string gathering,
        string epoch,
        SharedSnapshot snapshot,
        string member,
        bool officer
    ) => HubJson.Event("resync", (gathering, epoch, snapshot, member, officer), static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("g"u8, of.gathering);
            writer.WriteString("e"u8, of.epoch);
            writer.WritePropertyName("snapshot"u8);
            of.snapshot.WriteTo(writer, of.member, of.officer);
            writer.WriteEndObject();
        });

    public static ReadyMessage Roster(string gathering, RosterStatus[] lines, Counts counts) =>
        HubJson.Event("roster", (gathering, lines, counts), static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("g"u8, of.gathering);
            writer.WriteStartArray("lines"u8);
            foreach (var line in of.lines)
            {
                RosterJson.Write(writer, line);
            }

            writer.WriteEndArray();
            BriefJson.Write(writer, of.counts);
            writer.WriteEndObject();
        });

    public static ReadyMessage Branch(BranchLive live) => HubJson.Event("branch", live, static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("node"u8, of.Node);
            writer.WriteNumber("online"u8, of.Online);
            writer.WriteNumber("at"u8, of.At.ToUnixTimeMilliseconds());
            writer.WriteEndObject();
        });

    public static ReadyMessage News(GatheringNews news, Mine mine) =>
        HubJson.Event("news", (news, mine), static (writer, of) =>
        {
            var brief = of.news.Gathering;
            writer.WriteStartObject();
            writer.WriteString("kind"u8, of.news.Kind);
            writer.WritePropertyName("gathering"u8);
            BriefJson.Write(writer, brief.Info, brief.Terms, brief.Counts, of.mine);
            writer.WriteEndObject();
        });

    public static ReadyMessage Points(PointsPush push) => HubJson.Event("points", push, Write);

    /// <summary>What happened in a consultation, as this party sees it; the same shapes as over HTTP.</summary>
    public static ReadyMessage Consultation(ConsultationPush push, string member) =>
        HubJson.Event("consultation", (push, member), static (writer, of) =>
            JsonSerializer.Serialize(
                writer,
                new ConsultationPushView(
                    of.push.Consultation.For(of.member),
                    ConsultationEntryView.GetAll(of.push.Entries)
                ),
                ApiJson.Options
            )
        );

    public static ReadyMessage Notice(Notice notice) => HubJson.Event("notice", notice, static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("kind"u8, of.Kind);
            writer.WriteString("id"u8, of.Id);
            writer.WriteEndObject();
        });

    public static ReadyMessage Posted(ChatNews news) => HubJson.Event("posted", news, static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("chat"u8, RoomId.OfChat(of.Node));
            writer.WritePropertyName("posts"u8);
            JsonSerializer.Serialize(writer, of.Posts, ApiJson.Options);
            writer.WriteBoolean("recount"u8, of.Recount);
            writer.WriteEndObject();
        });

    /// <summary>What is gone is named and no more.</summary>
    public static ReadyMessage Study(StudyNews news) => HubJson.Event("study", news, static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString(
                "kind"u8,
                of.IsGone ? "gone"u8
                    : of.IsUrgent ? "urgent"u8
                    : of.Item.Version > 1 ? "changed"u8
                    : "new"u8
            );
            writer.WriteString("id"u8, of.Item.Id);
            if (!of.IsGone)
            {
                writer.WritePropertyName("item"u8);
                JsonSerializer.Serialize(writer, StudyBrief.From(of.Item), ApiJson.Options);
            }

            writer.WriteEndObject();
        });

    /// <summary>What has come or changed below an item.</summary>
    public static ReadyMessage Reflections(string item, ReflectionView[] changed) =>
        HubJson.Event("reflections", (item, changed), static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("item"u8, of.item);
            writer.WritePropertyName("changed"u8);
            JsonSerializer.Serialize(writer, of.changed, ApiJson.Options);
            writer.WriteEndObject();
        });

    public static ReadyMessage Microphones(string gathering, Microphone[] open) =>
        HubJson.Event("microphones", (gathering, open), static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("g"u8, of.gathering);
            writer.WritePropertyName("open"u8);
            JsonSerializer.Serialize(writer, of.open, ApiJson.Options);
            writer.WriteEndObject();
        });

    /// <summary>For a connection that takes no binary messages.</summary>
    public static ReadyMessage Sound(byte[] packets) =>
        HubJson.Event("sound", packets, static (writer, of) => writer.WriteBase64StringValue(of));

    public static ReadyMessage Bye(ByeCode code, int returnAfterMs) =>
        HubJson.Event("bye", (code, returnAfterMs), static (writer, of) =>
        {
            writer.WriteStartObject();
            writer.WriteString("code"u8, of.code.Code);
            writer.WriteString("zh"u8, of.code.Zh);
            writer.WriteString("en"u8, of.code.En);
            writer.WriteNumber("returnAfterMs"u8, of.returnAfterMs);
            writer.WriteEndObject();
        });

    /// <summary>The protocol's <c>PointsPush</c>.</summary>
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
        Source(writer, PointSource.From(entry.Source, null));
        writer.WriteEndObject();
        writer.WriteBoolean("reversal"u8, entry.Reversal);
        writer.WriteEndObject();
    }

    private static void Source(Utf8JsonWriter writer, PointSource source)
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
