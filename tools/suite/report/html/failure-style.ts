/** The CSS for the account of a failure, the timeline lanes of the replicas' commit logs, and the merged log. */
export const failureStyle = `
#overview:has(>.told>.failure)>.top{padding:.5rem .9rem;display:flex;flex-wrap:wrap;gap:0 1.2rem;align-items:baseline;font-size:.85rem}
#overview:has(>.told>.failure)>.top>*{margin:0;font-size:inherit}#overview:has(>.told>.failure)>.top>:is(h1,p,[open]){width:100%}#overview:has(>.told>.failure)>.top>.verdict{font-size:1.05rem}
.told{scroll-margin-top:3rem}.told>h2{margin-top:1.2rem}
.failure h3{font-size:.95rem;margin:1.1rem 0 .3rem}
.story{border-left:4px solid var(--fail);padding-left:.9rem}.failure .story h3{margin:0;color:var(--soft);font-weight:500}.story p{margin:.3rem 0}
.story .summary{font-size:1.15rem;line-height:1.35;font-weight:650}.story .cause{background:var(--deviates-bg);border-radius:6px;padding:.4rem .7rem;margin:.5rem 0}
.story ol{list-style:none;counter-reset:sentence;padding:0;margin:.5rem 0}
.story li{counter-increment:sentence;display:grid;grid-template-columns:1.5rem 4.2rem minmax(0,1fr);gap:.5rem;align-items:baseline;padding:.08rem 0;overflow-wrap:anywhere}
.story li::before{content:counter(sentence);text-align:center}.story li::before,.tr u.number{font-size:.72rem;font-weight:700;border-radius:999px;background:var(--dim-bg);color:var(--fg)}
.story li.fact::before{background:var(--fg);color:var(--bg)}.story li.unknown{font-style:italic}
.story time{text-align:right;font-weight:400;color:var(--soft);font-variant-numeric:tabular-nums;white-space:nowrap}.story li a{font-size:.8em;font-weight:400}
.tr u.number{padding:0 .45em;white-space:nowrap;text-shadow:none}
.failure .tl{position:relative;user-select:none;touch-action:pan-y}.failure .tr{cursor:col-resize}.failure [data-server]>span{cursor:pointer}
.overlay{position:absolute;inset:0 0 0 9rem;pointer-events:none}.overlay>div{position:absolute;top:0;bottom:0}.cursor{border-left:1px solid var(--link)}
.selection{background:color-mix(in srgb,var(--link) 14%,transparent);border:solid var(--link);border-width:0 1px}
.log-end{margin-top:.3rem}.ln.log-end>span{white-space:normal;align-self:center;color:var(--fg)}.log-end .tr{height:5.4rem;border-bottom:1px solid var(--line)}
.log-end path{fill:var(--dim-bg);stroke:var(--soft);stroke-width:.5;vector-effect:non-scaling-stroke}
.log-end path.r0{fill:var(--r0)}.log-end path.r1{fill:var(--r1)}.log-end path.r2{fill:var(--r2)}.log-end path.r3{fill:var(--r3)}.log-end path.r4{fill:var(--r4)}
.log-end path.lost{fill:light-dark(#e5534b,#f85149);stroke:none}.ln.log-end:has(.lost)>span{color:var(--fg);font-weight:400}
.log-end .tr b{top:auto;bottom:0;color:var(--fg);white-space:nowrap;border-left:1px solid var(--soft);line-height:1rem}
.log-end s{position:absolute;min-height:4px;right:0;border:1px dashed var(--fail);border-right:0;pointer-events:none}
.tr i.unpolled{padding:0;border:0;border-radius:0;opacity:.7;background:repeating-linear-gradient(45deg,var(--bg) 0 3px,transparent 3px 7px)}
.log-end em{position:absolute;top:0;bottom:0;border-left:2px solid var(--fail);font-style:normal}
.log-end em span{position:absolute;left:2px;white-space:nowrap;padding:0 .3em;border-radius:3px;line-height:1rem;font-weight:700;color:var(--fail);background:var(--fail-bg)}.log-end em.late span{left:auto;right:4px}
.ln.note{color:var(--soft);line-height:1.1rem}.ln.note strong{color:var(--fail);font-weight:400}.failure .legend{margin:.2rem 0}
.lost-list{margin-top:.6rem}.lost-list .scroll{max-height:24rem;overflow:auto}
.causes details{scroll-margin-top:3rem}.causes pre{white-space:pre-wrap;overflow-wrap:anywhere;max-height:none}
.merged{scroll-margin-top:3rem}.merged form{display:flex;flex-wrap:wrap;gap:.3rem .9rem;align-items:center;font-size:.85rem;margin-bottom:.4rem}.merged output{color:var(--soft)}
.merged input,.merged select{font:inherit;color:inherit;background:var(--bg);border:1px solid var(--line);border-radius:6px;padding:.15rem .4rem;max-width:14rem}.merged [type=number]{width:5rem}
.pane{position:relative;max-height:min(44rem,80vh);overflow:auto;border:1px solid var(--line);border-radius:6px;font-size:.82rem;line-height:1.35}.pane>button{margin:.3rem}
.row{display:grid;grid-template-columns:3.8rem 6.2rem 2.4rem minmax(0,1fr);gap:.4rem;align-items:baseline;padding:.12rem .4rem;border-left:4px solid transparent;border-bottom:1px solid var(--grid);overflow-wrap:anywhere}
.row time{text-align:right;font-variant-numeric:tabular-nums}.row>span{border-radius:3px;padding:0 .3em}.row code{white-space:pre-wrap}
.row .r0{background:var(--r0)}.row .r1{background:var(--r1)}.row .r2{background:var(--r2)}.row .r3{background:var(--r3)}.row .r4{background:var(--r4)}
.row.of-lab code{font:inherit}.row.warn small{color:var(--deviates)}.row.error small{color:var(--fail)}
.row mark{background:none;color:inherit;font-weight:650}.row.routine mark,.row.symptom mark{font-weight:400}.row mark+code{color:var(--soft)}
.row.routine{border-left-color:var(--line)}.row.decision{border-left-color:var(--link)}.row.symptom{border-left-color:var(--deviates)}.row.trace,.row.truncation{border-left-color:var(--fail);background:var(--fail-bg)}
@media screen{.pane.compact .row:not(:focus-within,[aria-current],.trace,.of-lab)>div{white-space:nowrap;overflow:hidden;text-overflow:ellipsis}.pane.compact .row:not(:focus-within,[aria-current],.trace,.of-lab) code{white-space:inherit}
.pane.compact .row:not(:focus-within,[aria-current]) details{display:none}}
.row[aria-current]{outline:2px solid var(--link);outline-offset:-2px}.row summary{padding:0;color:var(--soft);white-space:nowrap;overflow:hidden;text-overflow:ellipsis}.row details[open]>summary{border:0;margin:0;white-space:normal}
@media(max-width:44rem){.overlay{left:5.7rem}.row{grid-template-columns:3.8rem 6.2rem 1fr}.row>div{grid-column:1/-1}}
@media print{.merged form,.overlay,.pane>button{display:none}.row summary{white-space:normal}.pane,.lost-list .scroll{max-height:none}}
`;
