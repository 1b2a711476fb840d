namespace Modules.Cases;

internal sealed class PeerData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [PeerCard];

    private static MyDataPart PeerCard =>
        MyDataPart.OpenToUnconfirmed(
            "peerCard",
            "书记名片",
            ["peer_card"],
            "select level, industry, offers, needs, at from peer_card where member = @Member"
        );
}
