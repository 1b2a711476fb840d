using System.CommandLine;
using Bench.Backups;
using Bench.Beside;
using Bench.Cases;
using Bench.Connections;
using Bench.Desks;
using Bench.Discussion;
using Bench.Dues;
using Bench.Duties;
using Bench.Fanout;
using Bench.Fanout.Nodes;
using Bench.Faults;
using Bench.Fuzz;
using Bench.Handbook;
using Bench.Headlines;
using Bench.Journal;
using Bench.Lecture;
using Bench.Months;
using Bench.Noon;
using Bench.Opening;
using Bench.Phones;
using Bench.Pictures;
using Bench.Posts;
using Bench.Province;
using Bench.Reconnect;
using Bench.Releases;
using Bench.Rush;
using Bench.Screen;
using Bench.Scroll;
using Bench.Search;
using Bench.SignIn;
using Bench.Sizing;
using Bench.Slots;
using Bench.Soak;
using Bench.Study;
using Bench.Summon;
using Bench.Voice;
using Bench.Votes;
using Bench.Width;

namespace Bench;

internal static class BenchCommand
{
    public static RootCommand Create() =>
        new("bench: load for the hub")
        {
            BallotsCommand.Create(),
            BesideCommand.Create(),
            DeskCommand.Create(),
            DiscussionCommand.Create(),
            DuesCommand.Create(),
            EmergencyCommand.Create(),
            PhoneCommand.Create(),
            FanoutCommand.Create(),
            VoiceCommand.Create(),
            ScreenCommand.Create(),
            StageCommand.Create(),
            JanusRun.Create(),
            PostsCommand.Create(),
            ConnectionsCommand.Create(),
            ReconnectCommand.Create(),
            SignInCommand.Create(),
            SummonCommand.Create(),
            RushCommand.Create(),
            FloorServer.Create(),
            ScrollCommand.Create(),
            SoakCommand.Create(),
            FaultsCommand.Create(),
            FuzzCommand.Create(),
            ProvinceCommand.Create(),
            JournalCommand.Create(),
            BackupNightsCommand.Create(),
            PicturesCommand.Create(),
            SearchCommand.Create(),
            CasesCommand.Create(),
            SlotsCommand.Create(),
            MonthCommand.Create(),
            DutiesCommand.Create(),
            HandbookCommand.Create(),
            HeadlinesCommand.Create(),
            NoonCommand.Create(),
            WidthCommand.Create(),
            OpeningCommand.Create(),
            StockServer.Create(),
            SizingCommand.Create(),
            StatementsCommand.Create(),
            AudienceProcess.Create(),
            RecordCommand.Create(),
        };
}
