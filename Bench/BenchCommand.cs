using System.CommandLine;
using Bench.Beside;
using Bench.Discussion;
using Bench.Fanout;
using Bench.Fanout.Nodes;
using Bench.Faults;
using Bench.Fuzz;
using Bench.Handbook;
using Bench.Headlines;
using Bench.Journal;
using Bench.Noon;
using Bench.Participation;
using Bench.Phones;
using Bench.Pictures;
using Bench.Province;
using Bench.Reconnect;
using Bench.Releases;
using Bench.Rush;
using Bench.Screen;
using Bench.SignIn;
using Bench.Sizing;
using Bench.Soak;
using Bench.Voice;
using Bench.Width;

namespace Bench;

internal static class BenchCommand
{
    public static RootCommand Create() =>
        new("bench: load for the hub")
        {
            BesideCommand.Create(),
            DiscussionCommand.Create(),
            PhoneCommand.Create(),
            FanoutCommand.Create(),
            VoiceCommand.Create(),
            ScreenCommand.Create(),
            JanusRun.Create(),
            ReconnectCommand.Create(),
            SignInCommand.Create(),
            RushCommand.Create(),
            FloorServer.Create(),
            SoakCommand.Create(),
            FaultsCommand.Create(),
            FuzzCommand.Create(),
            ProvinceCommand.Create(),
            JournalCommand.Create(),
            PicturesCommand.Create(),
            HandbookCommand.Create(),
            HeadlinesCommand.Create(),
            NoonCommand.Create(),
            ParticipationCommand.Create(),
            WidthCommand.Create(),
            StockServer.Create(),
            SizingCommand.Create(),
            AudienceProcess.Create(),
            RecordCommand.Create(),
        };
}
