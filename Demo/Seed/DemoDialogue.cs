using Grains.Gatherings;
using Modules.Cases;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Demo.Seed;

/// <summary>
/// A mediation, two suggestions, two topics, and secretaries who look for each other. All by the way anybody takes.
/// </summary>
internal sealed class DemoDialogue(
    IServiceProvider services,
    Actor secretary,
    Actor member,
    IReadOnlyList<Actor> others
)
{
    private static readonly PeerCard[] Cards =
    [
        new(PeerLevel.Branch, "即时配送", ["同城配送", "交通安全课"], ["活动场地", "法律咨询"]),
        new(PeerLevel.Branch, "仓储", ["活动场地", "叉车培训"], ["同城配送"]),
        new(PeerLevel.Branch, "软件", ["小程序开发"], ["志愿者"]),
        new(PeerLevel.Branch, "商务服务", ["法律咨询"], ["党课讲师"]),
    ];

    private int _requests;

    private string Request => $"demo-talk-{++_requests}";

    private DateOnly Today => DemoTime.Today(services);

    public async Task TalkAsync()
    {
        await MediateAsync();
        await SuggestAsync();
        await DiscussAsync();
        await FindPeersAsync();
    }

    private async Task MediateAsync()
    {
        var id = (
            await Ago<MediationService>(18)
                .Raise(
                    member,
                    new RaiseMediation(
                        Request,
                        secretary.Node,
                        "国庆加班费没有按三倍算",
                        "国庆三天都在跑单，只按平时的标准发了钱。",
                        MediationKind.First,
                        null,
                        "城东配送站",
                        Today.AddDays(-45)
                    )
                )
        ).Result;
        var (desk, step) = (
            CaseCaller.From(secretary),
            new TakeMediationStep(
                null,
                MediationStep.Invite,
                null,
                MediationKind.Second,
                null,
                null,
                Today.AddDays(-12),
                null,
                null
            )
        );
        await Ago<MediationService>(17)
            .Take(desk, id, step with { RequestId = Request }, CaseCaller.SecretOf(Guid.NewGuid().ToString()));
        await Ago<MediationService>(15)
            .Take(
                CaseCaller.For(MediationKind.Second),
                id,
                step with
                {
                    RequestId = Request,
                    Step = MediationStep.Join,
                }
            );
        await Ago<MediationService>(11)
            .Take(
                desk,
                id,
                step with
                {
                    RequestId = Request,
                    Step = MediationStep.Visit,
                    Text = "站长承认算错了，希望分两次补。",
                }
            );
        await Ago<MediationService>(2)
            .Take(
                desk,
                id,
                step with
                {
                    RequestId = Request,
                    Step = MediationStep.Propose,
                    Text = "配送站补发加班费 1,860 元，分两次付清。",
                    Dates = [new(Today.AddDays(10), "配送站付 1,000 元"), new(Today.AddDays(40), "配送站付 860 元")],
                }
            );
    }

    private async Task SuggestAsync()
    {
        var id = (
            await Ago<SuggestionService>(6)
                .Make(
                    member,
                    new MakeSuggestion(
                        Request,
                        secretary.Member,
                        "站点门口装一个充电柜，免得把电池拎到楼上充。",
                        null,
                        null
                    )
                )
        ).Result;
        var answer = new WrittenAnswer(
            "planned",
            "站点有 23 辆电动车，没有集中充电的地方。",
            "物业同意装在东门雨棚下，已经约了电工。",
            "《高层民用建筑消防安全管理规定》",
            "到期没装好，会自动转给上级。"
        )
        {
            Day = Today.AddDays(12),
        };
        foreach (var step in new[] { CaseStep.Accept, CaseStep.Answer })
        {
            await Ago<CaseService>(3)
                .Take(CaseCaller.From(secretary), id, new TakeCaseStep(Request, step, null, null, null, answer));
        }

        await Ago<SuggestionService>(1)
            .Make(
                others[1],
                new MakeSuggestion(Request, secretary.Member, "站点门口能不能装充电柜？楼上充电不安全。", null, null)
            );
    }

    private async Task DiscussAsync()
    {
        await Ago<Topics>(4)
            .Open(
                secretary,
                new OpenTopic(
                    Request,
                    secretary.Path.Split('/')[1],
                    "春节不回家的同志，想怎么过",
                    "支部想张罗一顿年夜饭，也欢迎别的主意。"
                )
            );
        var id = (
            await Ago<Topics>(1)
                .Open(
                    others[2],
                    new OpenTopic(
                        Request,
                        member.Node,
                        "冬天夜班怎么保暖",
                        "护膝和手套换了几种都不顶用，大家有什么好办法？"
                    )
                )
        ).Result;
        await services
            .GetRequiredService<IGrainFactory>()
            .GetGrain<IReflectionsGrain>(id)
            .Submit(
                "demo",
                [
                    new Post(member, Request, "车把上加一副挡风罩，比厚手套管用。", null, null),
                    new Post(others[1], Request, "装了之后按刹车方便吗？", 2, null),
                    new Post(secretary, Request, "驿站晚上十点前都有热水和姜茶。", null, null),
                ]
            );
    }

    private async Task FindPeersAsync()
    {
        var ids = await services
            .GetRequiredService<HubDatabase>()
            .Query<string>(
                $"""
                select o.member from office o join node n on n.id = o.node
                where o.role = 'Secretary' and o.ended_at is null and n.kind = 'Branch'
                    and o.member <> {secretary.Member} order by n.name, n.id limit {Cards.Length - 1}
                """
            );
        Actor[] secretaries =
        [
            secretary,
            .. (await services.GetRequiredService<IOrganisationStore>().Actors([.. ids], default)).Values,
        ];
        foreach (var (holder, card) in secretaries.Zip(Cards))
        {
            await Ago<PeerCards>(9).Set(holder, new SetPeerCard(Request, card));
        }

        await Ago<JointCases>(0.2)
            .Request(
                secretaries[^1],
                new RequestPeerHelp(
                    Request,
                    secretary.Member,
                    "请你们来讲一次交通安全",
                    "我们有二十多位同事骑电动车上下班。"
                )
            );
    }

    private T Ago<T>(double days) => DemoTime.Service<T>(services, days);
}
